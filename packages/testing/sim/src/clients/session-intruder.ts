import { emptyBytes } from "@holdfast/base";
import type {
  RequestFrame,
  SessionReply,
  SessionTransport,
  StartFrame,
} from "@holdfast/client/core";
import { decodeResults } from "@holdfast/protocol/commands";
import type { Dice } from "../dice.ts";
import type { Marks } from "../marks.ts";
import { ROOT } from "../plan/workload-plan.ts";
import { ensure } from "../violation.ts";
import type { SessionWire } from "../wire/session-wire.ts";

const INTRUSION_CHANCE = 0.2;

/**
 * Returns the transport for the clients of `owner`. Another user reads along, and sends copies of
 * some batches to the same node at the same time. That user has all permissions, but must get no
 * result from the owner's session (I30).
 */
export function withIntruder(
  wire: SessionWire,
  owner: string,
  dice: Dice,
  marks: Marks,
): SessionTransport {
  function intrude(address: string, start: StartFrame, request: RequestFrame): void {
    const stream = wire.as(ROOT).open(address, {
      received: (reply) => {
        if (reply.kind === "started") return;
        ensure(!hasTxnResult(reply), "I30", () => `${ROOT} got a result in a session of ${owner}`);
        if (reply.kind === "failure" && reply.code === "PERMISSION_DENIED") {
          marks.hit("foreign session rejected");
        }
        stream.close();
      },
      ended: () => undefined,
    });
    stream.send(start);
    stream.send({ ...request, readId: 0, queries: emptyBytes() });
  }

  /**
   * The last session with a permitted write. A node that is behind opens sessions without a user.
   */
  let owned: Uint8Array | undefined;
  return {
    open: (address, handlers) => {
      let start: StartFrame | undefined;
      const stream = wire.as(owner).open(address, {
        received: (reply) => {
          if (hasTxnResult(reply)) owned = start?.sessionId;
          handlers.received(reply);
        },
        ended: (reason) => handlers.ended(reason),
      });
      return {
        send: (frame) => {
          stream.send(frame);
          if (frame.kind === "start") start = frame;
          if (frame.kind !== "request" || frame.commands.length === 0) return;
          if (start === undefined || start.sessionId !== owned) return;
          if (dice.chance(INTRUSION_CHANCE)) intrude(address, start, frame);
        },
        close: () => stream.close(),
      };
    },
  };
}

function hasTxnResult(reply: SessionReply): boolean {
  return (
    reply.kind === "results" && decodeResults(reply.results).some(({ kind }) => kind === "txn")
  );
}
