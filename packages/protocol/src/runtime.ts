// The SDK depends on this package only. This list is all that it may use of `base`.

export {
  type AbortSignalLike,
  assert,
  type ByteString,
  below,
  type Cancel,
  type Clock,
  compareBytes,
  type EventLoop,
  emptyBytes,
  fromByteString,
  HoldfastError,
  hexId,
  keyspaceNameProblem,
  type Millis,
  messageOf,
  type Outcome,
  type Priority,
  type Random,
  RenewedMap,
  RenewedSet,
  type Revision,
  randomBytes,
  randomWireId,
  toByteString,
} from "@holdfast/base";
export { SystemClock, SystemEventLoop, SystemRandom } from "@holdfast/base/node";
