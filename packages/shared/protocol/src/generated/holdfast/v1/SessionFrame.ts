// Original file: proto/holdfast/v1/session.proto

import type { SessionStart as _holdfast_v1_SessionStart, SessionStart__Output as _holdfast_v1_SessionStart__Output } from '../../holdfast/v1/SessionStart.ts';
import type { SessionRequest as _holdfast_v1_SessionRequest, SessionRequest__Output as _holdfast_v1_SessionRequest__Output } from '../../holdfast/v1/SessionRequest.ts';
import type { SessionEnd as _holdfast_v1_SessionEnd, SessionEnd__Output as _holdfast_v1_SessionEnd__Output } from '../../holdfast/v1/SessionEnd.ts';

export interface SessionFrame {
  'start'?: (_holdfast_v1_SessionStart | null);
  'request'?: (_holdfast_v1_SessionRequest | null);
  'end'?: (_holdfast_v1_SessionEnd | null);
  'frame'?: "start"|"request"|"end";
}

export interface SessionFrame__Output {
  'start'?: (_holdfast_v1_SessionStart__Output | null);
  'request'?: (_holdfast_v1_SessionRequest__Output | null);
  'end'?: (_holdfast_v1_SessionEnd__Output | null);
  'frame'?: "start"|"request"|"end";
}
