// Original file: proto/holdfast/v1/admin.proto


export interface StopNodeRequest {
  /**
   * Stop a critical node too.
   */
  'force'?: (boolean);
}

export interface StopNodeRequest__Output {
  /**
   * Stop a critical node too.
   */
  'force': (boolean);
}
