// Original file: proto/etcd/auth.proto


// Original file: proto/etcd/auth.proto

export const _authpb_Permission_Type = {
  READ: 'READ',
  WRITE: 'WRITE',
  READWRITE: 'READWRITE',
} as const;

export type _authpb_Permission_Type =
  | 'READ'
  | 0
  | 'WRITE'
  | 1
  | 'READWRITE'
  | 2

export type _authpb_Permission_Type__Output = typeof _authpb_Permission_Type[keyof typeof _authpb_Permission_Type]

export interface Permission {
  'permType'?: (_authpb_Permission_Type);
  'key'?: (Buffer | Uint8Array | string);
  /**
   * The end of the range, exclusive. Empty: only `key`. One zero byte: all keys from `key` on.
   */
  'range_end'?: (Buffer | Uint8Array | string);
}

export interface Permission__Output {
  'permType': (_authpb_Permission_Type__Output);
  'key': (Buffer);
  /**
   * The end of the range, exclusive. Empty: only `key`. One zero byte: all keys from `key` on.
   */
  'range_end': (Buffer);
}
