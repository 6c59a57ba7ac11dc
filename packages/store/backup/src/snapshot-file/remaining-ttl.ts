import { deadlineOf } from "@holdfast/protocol/commands";
import { resumeTtlClock, type TtlTime } from "@holdfast/state-machine";

/**
 * The seconds from now until the deadline in a lease id, rounded up; 0 or less if it has passed.
 *
 * @param clock the TTL clock of the snapshot that has the key
 */
export function remainingTtlSeconds(id: bigint, clock: TtlTime): number {
  return Math.ceil((deadlineOf(id) - resumeTtlClock(clock, Date.now()).timeMs) / 1000);
}
