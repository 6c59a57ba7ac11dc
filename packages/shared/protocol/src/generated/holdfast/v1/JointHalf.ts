// Original file: proto/holdfast/v1/admin.proto

export const JointHalf = {
  BOTH: 'BOTH',
  NEW: 'NEW',
  OLD: 'OLD',
} as const;

export type JointHalf =
  | 'BOTH'
  | 0
  | 'NEW'
  | 1
  | 'OLD'
  | 2

export type JointHalf__Output = typeof JointHalf[keyof typeof JointHalf]
