import { type BootId, type MemberId, silentLogger } from "@holdfast/base";
import { SystemClock } from "@holdfast/base/node";
import { PeerRequests } from "@holdfast/replica";
import type { PeerMessage } from "@holdfast/transport/interface";
import { expect, test } from "vitest";
import { EventExchange } from "./event-exchange.ts";
import { EventLog } from "./event-log.ts";

const EVENT = { severity: "info", kind: "leader" } as const;

/**
 * Members whose connections the test opens one by one: messages from A to B need the connection
 * that A has opened.
 */
class Members {
  readonly #requests = new Map<MemberId, PeerRequests>();
  readonly #connected = new Map<number, (peer: MemberId) => void>();
  readonly #open = new Set<string>();

  add(id: number): EventLog {
    const self = id as MemberId;
    const log = new EventLog(`n${id}`, silentLogger);
    const send = (to: MemberId, message: PeerMessage) => {
      if (this.#open.has(`${self} ${to}`)) this.#requests.get(to)?.received(message);
    };
    const sender = { bootId: "boot" as BootId, memberId: () => self, send };
    const requests = new PeerRequests(sender, new SystemClock(), silentLogger);
    this.#requests.set(self, requests);
    new EventExchange(log, {
      requests,
      onConnected: (listener) => this.#connected.set(id, listener),
    });
    return log;
  }

  connect(from: number, to: number): void {
    this.#open.add(`${from} ${to}`);
    this.#connected.get(from)?.(to as MemberId);
  }

  disconnect(from: number, to: number): void {
    this.#open.delete(`${from} ${to}`);
  }
}

const textsOf = (log: EventLog) => log.all().map(({ text }) => text);

test("members get the events that they have missed, also those of a dead node", () => {
  const members = new Members();
  const [first, second, third] = [1, 2, 3].map((id) => members.add(id)) as [
    EventLog,
    EventLog,
    EventLog,
  ];
  first.record({ ...EVENT, text: "before any connection" });
  members.connect(1, 2);
  first.record({ ...EVENT, text: "before the way back is open" });
  expect(textsOf(second)).toEqual([]);

  members.connect(2, 1);
  first.record({ ...EVENT, text: "while connected" });
  members.disconnect(1, 2);
  members.disconnect(2, 1);
  members.connect(2, 3);
  members.connect(3, 2);

  expect(textsOf(second)).toEqual(textsOf(first));
  expect(textsOf(third)).toEqual(textsOf(first));
});
