// Original file: proto/holdfast/v1/admin.proto


export interface OperationCounts {
  'failed'?: (number | string);
  /**
   * The number of operations that took up to 0.125 ms, of those that took up to 0.25 ms, and so on. Each bound is twice the one before.
   * The last number is for all longer ones.
   */
  'durations'?: (number | string)[];
}

export interface OperationCounts__Output {
  'failed': (number);
  /**
   * The number of operations that took up to 0.125 ms, of those that took up to 0.25 ms, and so on. Each bound is twice the one before.
   * The last number is for all longer ones.
   */
  'durations': (number)[];
}
