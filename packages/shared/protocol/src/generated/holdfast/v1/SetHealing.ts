// Original file: proto/holdfast/v1/admin.proto


/**
 * Pauses or resumes the replacement of failed voters. It stays so until the next change, also under other leaders.
 */
export interface SetHealing {
  'paused'?: (boolean);
}

/**
 * Pauses or resumes the replacement of failed voters. It stays so until the next change, also under other leaders.
 */
export interface SetHealing__Output {
  'paused': (boolean);
}
