import type { WatchCreateRequest, WatchOutput, WatchSink, WatchStream } from "@holdfast/api";
import type { Millis } from "@holdfast/base";
import type { OpenWatch, WatchListener, WatchRequest, WatchTransport } from "@holdfast/client/core";
import type { UserName } from "@holdfast/protocol/commands";
import { ResponseChecker } from "../invariants/watch-checker.ts";
import type { Process } from "../machine/machine.ts";
import type { ServerHandlers, ServerStream } from "./stream-connection.ts";
import { StreamWire, type StreamWireDeps } from "./stream-wire.ts";

/** After this time without a response, gRPC's keepalive pings fail. */
const SILENCE_MS: Millis = 15_000;

/** Watches of the SDK. Each has its own stream. */
export class WatchWire
  extends StreamWire<WatchCreateRequest | "progress", SentResponse>
  implements WatchTransport
{
  readonly #timeline: StreamWireDeps["timeline"];

  constructor(deps: StreamWireDeps) {
    super(deps);
    this.#timeline = deps.timeline;
  }

  /** The same wire for the clients of a user. */
  as(user: UserName): WatchTransport {
    return {
      open: (address, request, listener) => this.open(address, request, listener, user),
      close: () => this.close(),
    };
  }

  open(
    address: string,
    request: WatchRequest,
    listener: WatchListener,
    user: UserName | undefined = this.user,
  ): OpenWatch {
    let isOver = false;
    const checker = new ResponseChecker();
    const ended = (reason: string): void => {
      if (!isOver) listener.ended(reason);
      isOver = true;
    };
    const stream = this.dial(address, {
      serve: (process, connection) => serve(process, connection, user),
      received: ({ answer, taken }) => {
        taken();
        if (!isOver) pass(answer, { listener, checker });
      },
      ended,
      silent: () => void this.#timeline.after(SILENCE_MS, () => ended("no response to a ping")),
    });
    stream?.send(createOf(request));
    return {
      requestProgress: () => {
        if (!isOver) stream?.send("progress");
      },
      close: () => {
        isOver = true;
        stream?.close();
      },
    };
  }

  close(): void {}
}

/** A response in flight. */
interface SentResponse {
  readonly answer: WatchOutput;
  /** Called when the client has received it. */
  taken(): void;
}

/** The size of each response in the outbox. */
const ANSWER_BYTES = 100;

function serve(
  process: Process,
  connection: ServerStream<SentResponse>,
  user: UserName | undefined,
): ServerHandlers<WatchCreateRequest | "progress"> | undefined {
  let outboxBytes = 0;
  let served: WatchStream | undefined;
  const sink: WatchSink = {
    get outboxBytes() {
      return outboxBytes;
    },
    send: (answer) => {
      outboxBytes += ANSWER_BYTES;
      const taken = (): void => {
        process.time.run(() => {
          outboxBytes -= ANSWER_BYTES;
          served?.responsesRead();
        });
      };
      connection.reply({ answer, taken });
    },
    fail: (failure) => connection.end(failure.message),
  };
  const stream = process.services?.watches.open(sink, {
    requireLeader: true,
    identity: process.logIn(user),
  });
  if (stream === undefined) return undefined;
  served = stream;
  return {
    receive: (request) => (request === "progress" ? stream.progress() : stream.create(request)),
    close: () => stream.close(),
  };
}

function createOf({
  key,
  rangeEnd,
  startRevision,
  previous,
  puts,
  deletions,
}: WatchRequest): WatchCreateRequest {
  return {
    watchId: 0n,
    key,
    rangeEnd,
    startRevision,
    progressNotify: true,
    noPut: !puts,
    noDelete: !deletions,
    prevKv: previous,
    fragment: false,
  };
}

function pass(
  answer: WatchOutput,
  { listener, checker }: { readonly listener: WatchListener; readonly checker: ResponseChecker },
): void {
  switch (answer.kind) {
    case "created":
      return listener.created(answer.revision);
    case "rejected":
      return listener.rejected(answer.reason);
    case "full":
      return listener.overloaded(answer.reason);
    case "compacted":
      return listener.compacted(answer.compactRevision);
    case "progress":
      return listener.changed([], answer.revision);
    case "events": {
      const changes = answer.events.map(({ event, previous }) => ({
        kind: event.kind,
        kv: event,
        previous,
      }));
      checker.received(changes);
      return listener.changed(changes, answer.revision);
    }
    case "not-permitted":
    case "canceled":
      if (answer.rejection === undefined) return undefined;
      // The client logs in again.
      if (answer.rejection.code === "INVALID_TOKEN") return listener.ended("invalid token");
      return listener.rejected(answer.rejection.message);
  }
}
