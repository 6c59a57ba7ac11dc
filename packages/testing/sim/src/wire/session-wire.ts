import type { SessionSink } from "@holdfast/api";
import type {
  SessionStream as ClientStream,
  SessionFrame,
  SessionReply,
  SessionStreamHandlers,
  SessionTransport,
} from "@holdfast/client/core";
import type { UserName } from "@holdfast/protocol/commands";
import type { Process } from "../machine/machine.ts";
import type { ServerHandlers, ServerStream } from "./stream-connection.ts";
import { StreamWire } from "./stream-wire.ts";

/** Session streams between clients and nodes. */
export class SessionWire
  extends StreamWire<SessionFrame, SessionReply>
  implements SessionTransport
{
  open(
    address: string,
    handlers: SessionStreamHandlers,
    user: UserName | undefined = this.user,
  ): ClientStream {
    const stream = this.dial(address, {
      serve: (process, connection) => serve(process, connection, user),
      received: (reply) => handlers.received(reply),
      ended: (reason) => handlers.ended(reason),
    });
    return stream ?? { send: () => undefined, close: () => undefined };
  }

  /** The same wire for the clients of a user. */
  as(user: UserName): SessionTransport {
    return { open: (address, handlers) => this.open(address, handlers, user) };
  }
}

function serve(
  process: Process,
  connection: ServerStream<SessionReply>,
  user: UserName | undefined,
): ServerHandlers<SessionFrame> | undefined {
  const served = process.services?.sessions.open(sinkOf(connection), process.logIn(user));
  if (served === undefined) return undefined;
  return {
    receive: (frame) => {
      if (frame.kind === "start") served.start(frame);
      else if (frame.kind === "request") served.request(frame);
      else served.clientEnded();
    },
    close: () => served.disconnected(),
  };
}

function sinkOf(connection: ServerStream<SessionReply>): SessionSink {
  return {
    started: (fields) => connection.reply({ kind: "started", ...fields }),
    results: (firstSequence, results) =>
      connection.reply({ kind: "results", firstSequence, results }),
    readResults: (readId, results, staleness) =>
      connection.reply({ kind: "read-results", readId, results, ...staleness }),
    failed: (fields) => connection.reply({ kind: "failure", ...fields }),
    pause: () => connection.pause(),
    resume: () => connection.resume(),
    ended: () => connection.end("the node ended the stream"),
  };
}
