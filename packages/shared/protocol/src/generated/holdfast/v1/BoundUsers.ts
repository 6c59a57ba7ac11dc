// Original file: proto/holdfast/v1/keyspaces.proto


/**
 * The users who get a keyspace without choosing it.
 */
export interface BoundUsers {
  'names'?: (string)[];
}

/**
 * The users who get a keyspace without choosing it.
 */
export interface BoundUsers__Output {
  'names': (string)[];
}
