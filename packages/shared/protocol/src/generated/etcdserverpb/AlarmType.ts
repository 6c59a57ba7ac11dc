// Original file: proto/etcd/rpc.proto

/**
 * A problem of a member that needs an operator.
 */
export const AlarmType = {
  NONE: 'NONE',
  NOSPACE: 'NOSPACE',
  CORRUPT: 'CORRUPT',
} as const;

/**
 * A problem of a member that needs an operator.
 */
export type AlarmType =
  | 'NONE'
  | 0
  | 'NOSPACE'
  | 1
  | 'CORRUPT'
  | 2

/**
 * A problem of a member that needs an operator.
 */
export type AlarmType__Output = typeof AlarmType[keyof typeof AlarmType]
