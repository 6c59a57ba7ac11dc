// Original file: proto/holdfast/v1/admin.proto

export const PeerConnection = {
  /**
   * Nodes never send this value.
   */
  UNKNOWN: 'UNKNOWN',
  CONNECTED: 'CONNECTED',
  DISCONNECTED: 'DISCONNECTED',
} as const;

export type PeerConnection =
  /**
   * Nodes never send this value.
   */
  | 'UNKNOWN'
  | 0
  | 'CONNECTED'
  | 1
  | 'DISCONNECTED'
  | 2

export type PeerConnection__Output = typeof PeerConnection[keyof typeof PeerConnection]
