import { type ByteString, needScan, type RowWriter, type Steps } from "@holdfast/base";
import type { Alarm, AlarmOperation, ApplyFailure, Operation } from "@holdfast/protocol/commands";
import { alarmFailure } from "../operation-table.ts";
import { alarmKey, alarmOfKey, encodeAlarm, isAutomaticAlarm } from "../rows/alarm-row.ts";
import type { RowLayout } from "../rows/row-layout.ts";

/**
 * Maximum number of alarms, because clients may raise alarms with any member id. All members must
 * use the same limit, or their states would differ.
 */
export const ALARMS_MAX = 1024;
/** Additional alarms for leaders: two for each member, and some for removed members. */
export const LEADERS_ALARMS_MAX = 128;

interface RaisedAlarm extends Alarm {
  /** A leader raised it, not a client. */
  readonly isAutomatic: boolean;
}

/** All alarms, in memory. Each alarm also has a row. */
export class AlarmTable {
  readonly #rows: RowWriter;
  readonly #layout: RowLayout;
  #alarms = new Map<ByteString, RaisedAlarm>();

  constructor(rows: RowWriter, layout: RowLayout) {
    this.#rows = rows;
    this.#layout = layout;
  }

  get count(): number {
    return this.#alarms.size;
  }

  /** Ordered by member, then kind. */
  all(): readonly Alarm[] {
    return this.#sorted().map(({ member, kind }) => ({ member, kind }));
  }

  /** The alarms that leaders raised. */
  automatic(): readonly Alarm[] {
    return this.#sorted().filter(({ isAutomatic }) => isAutomatic);
  }

  *load(): Steps<void> {
    const { alarmPrefix: from, alarmEnd: to } = this.#layout;
    const rows = yield* needScan({ from, to, limit: ALARMS_MAX + LEADERS_ALARMS_MAX });
    this.#alarms = new Map(
      rows.map(({ key, value }) => {
        const alarm = alarmOfKey(this.#layout, key);
        return [key, { ...alarm, isAutomatic: isAutomaticAlarm(value) }];
      }),
    );
  }

  /**
   * `activate` (by a client) and `leader-raise` (by a leader) return true even if the alarm was
   * raised already; `deactivate` and `leader-clear` return true only if they ended it. If a client
   * and a leader raise the same alarm, {@link replaces} decides whose it is.
   */
  apply({ action, alarm }: AlarmOperation): boolean | ApplyFailure {
    const key = alarmKey(this.#layout, alarm);
    const current = this.#alarms.get(key);
    const isAutomatic = action === "leader-raise" || action === "leader-clear";
    if (action === "deactivate" || action === "leader-clear") {
      if (current === undefined || (isAutomatic && !current.isAutomatic)) return false;
      this.#alarms.delete(key);
      this.#rows.delete(key);
      return true;
    }
    if (current !== undefined && !replaces({ ...alarm, isAutomatic }, current)) return true;
    const max = ALARMS_MAX + (isAutomatic ? LEADERS_ALARMS_MAX : 0);
    if (current === undefined && this.#alarms.size >= max) return { reason: "too-many-alarms" };
    this.#alarms.set(key, { ...alarm, isAutomatic });
    this.#rows.put(key, encodeAlarm(isAutomatic));
    return true;
  }

  #sorted(): readonly RaisedAlarm[] {
    return [...this.#alarms.keys()].sort().flatMap((key) => this.#alarms.get(key) ?? []);
  }

  /** Why an alarm blocks an operation; `undefined` if none does. */
  rejection(operation: Operation): ApplyFailure | undefined {
    if (this.#alarms.size === 0) return undefined;
    const kinds = new Set(Array.from(this.#alarms.values(), ({ kind }) => kind));
    return alarmFailure(kinds, operation);
  }
}

/**
 * A client's `NOSPACE` alarm replaces the leader's, so that no leader clears it. A leader's
 * `CORRUPT` alarm replaces the client's, because only the leader's stops the corrupted member.
 */
function replaces(raised: RaisedAlarm, current: RaisedAlarm): boolean {
  if (raised.isAutomatic === current.isAutomatic) return false;
  return raised.isAutomatic === (raised.kind === "corrupt");
}
