// Original file: proto/holdfast/v1/admin.proto


export interface FrequentKey {
  /**
   * At most the first 256 bytes.
   */
  'key'?: (Buffer | Uint8Array | string);
  'reads_per_second'?: (number | string);
  'writes_per_second'?: (number | string);
}

export interface FrequentKey__Output {
  /**
   * At most the first 256 bytes.
   */
  'key': (Buffer);
  'reads_per_second': (number);
  'writes_per_second': (number);
}
