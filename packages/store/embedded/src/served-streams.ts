import { type Identity, type WatchOutput, weightOf } from "@holdfast/api";
import { codeOf, HoldfastError, messageOf } from "@holdfast/base";
import type { ErrorCode, ReportedChange, WatchRequest } from "@holdfast/client/core";
import type { KeyspaceServices } from "@holdfast/replica-host";
import {
  type FromStream,
  type MemberCalls,
  type StreamReply,
  type StreamRequest,
  type StreamStart,
  type ToStream,
  type WatchReply,
  withOwnBuffer,
} from "./messages.ts";

/** The application can read and change the member's files, so a password would protect nothing. */
export const OWNER: Identity = { name: "root" };

interface Client {
  reply(reply: StreamReply): void;
  end(reason: string): void;
}

interface ServedStream {
  receive(request: StreamRequest): void;
  close(): void;
}

/**
 * Connects the streams of the application's client to the services of its member, as the gRPC
 * handlers do for others.
 */
export class ServedStreams {
  readonly #services: KeyspaceServices;
  readonly #calls: MemberCalls;
  readonly #post: (message: FromStream) => void;
  readonly #streams = new Map<number, ServedStream>();

  constructor(services: KeyspaceServices, calls: MemberCalls, post: (message: FromStream) => void) {
    this.#calls = calls;
    this.#services = services;
    this.#post = post;
  }

  receive(message: ToStream): void {
    const { id } = message;
    if (message.kind === "open") return this.#open(id, message.start);
    if (message.kind === "request") return this.#streams.get(id)?.receive(message.request);
    this.#streams.get(id)?.close();
    this.#streams.delete(id);
  }

  #open(id: number, start: StreamStart): void {
    const services = this.#services;
    const client: Client = {
      reply: (reply) => this.#post({ kind: "reply", id, reply }),
      end: (reason) => this.#post({ kind: "ended", id, reason }),
    };
    try {
      if (start.kind === "watches") this.#streams.set(id, serveWatches(services, client));
      else if (start.kind === "session") this.#streams.set(id, serveSession(services, client));
      else
        this.#streams.set(
          id,
          serveCall((signal) => this.#calls[start.name](start.argument as never, signal), client),
        );
    } catch (error) {
      client.end(messageOf(error));
    }
  }
}

function serveCall(call: (signal: AbortSignal) => unknown, { reply }: Client): ServedStream {
  const closed = new AbortController();
  Promise.resolve(closed.signal)
    .then(call)
    .then(
      (value) => reply({ value }),
      (failure: unknown) => {
        const retryable = failure instanceof HoldfastError && failure.retryable;
        reply({
          failure: {
            code: (codeOf(failure) || "INTERNAL") as ErrorCode,
            message: messageOf(failure),
            retryable,
          },
        });
      },
    );
  return { receive: () => closed.abort(), close: () => closed.abort() };
}

function serveSession({ sessions }: KeyspaceServices, { reply, end }: Client): ServedStream {
  /** The client's window limits these frames. */
  const waiting: StreamRequest[] = [];
  let isPaused = false;
  const deliver = (): void => {
    while (!isPaused && waiting.length > 0) {
      const frame = waiting.shift();
      if (frame?.kind === "start") stream.start(frame);
      else if (frame?.kind === "request") stream.request(frame);
      else stream.clientEnded();
    }
  };
  const stream = sessions.open(
    {
      started: (fields) => reply({ kind: "started", ...fields }),
      results: (firstSequence, results) =>
        reply({ kind: "results", firstSequence, results: withOwnBuffer(results) }),
      readResults: (readId, results, staleness, reservation) => {
        reply({ kind: "read-results", readId, results: withOwnBuffer(results), ...staleness });
        reservation?.release();
      },
      failed: (fields) => reply({ kind: "failure", ...fields }),
      pause: () => {
        isPaused = true;
      },
      resume: () => {
        isPaused = false;
        // The stream is in the middle of a reply.
        void Promise.resolve().then(deliver);
      },
      ended: () => end("the node closed the stream"),
    },
    OWNER,
  );
  return {
    receive: (frame) => {
      waiting.push(frame);
      deliver();
    },
    close: () => {
      waiting.length = 0;
      stream.disconnected();
    },
  };
}

function serveWatches({ watches }: KeyspaceServices, client: Client): ServedStream {
  const sink = {
    outboxBytes: 0,
    send: (response: WatchOutput) => {
      const reply = replyOf(response);
      if (reply.kind === "changed") sink.outboxBytes += reply.bytes;
      client.reply(reply);
    },
    fail: ({ message }: Error) => client.end(message),
  };
  const stream = watches.open(sink, { requireLeader: false, identity: OWNER });
  const create = ({ puts, deletions, previous, ...range }: WatchRequest): void => {
    const filters = { noPut: !puts, noDelete: !deletions, prevKv: previous };
    // The owner needs no permission, so the stream answers at once, and in order.
    void stream.create({ ...range, ...filters, watchId: 0n, progressNotify: true, fragment: true });
  };
  return {
    receive: (message) => {
      if (message.kind === "watch") return create(message.request);
      if (message.kind === "unwatch") return stream.cancel(BigInt(message.id));
      if (message.kind !== "taken") return stream.progress();
      sink.outboxBytes -= message.bytes;
      stream.responsesRead();
    },
    close: () => stream.close(),
  };
}

function replyOf(response: WatchOutput): WatchReply {
  switch (response.kind) {
    case "created":
      return { kind: "created", id: Number(response.watchId), revision: response.revision };
    case "progress": {
      const { watchId, revision } = response;
      if (watchId === undefined) return { kind: "progressed", revision };
      return { kind: "changed", id: Number(watchId), changes: [], revision, bytes: 0 };
    }
    case "rejected":
    case "full":
      return { kind: "rejected", failure: { kind: response.kind, reason: response.reason } };
    case "not-permitted":
      return {
        kind: "rejected",
        failure: { kind: "rejected", reason: response.rejection.message },
      };
    case "compacted": {
      const { kind, watchId, compactRevision } = response;
      return { kind: "canceled", id: Number(watchId), failure: { kind, compactRevision } };
    }
    case "canceled": {
      const reason = response.rejection?.message ?? "the node closed the watch";
      return {
        kind: "canceled",
        id: Number(response.watchId),
        failure: { kind: "rejected", reason },
      };
    }
    case "events": {
      const { watchId, events, isPart } = response;
      const bytes = events.reduce((sum, { event, previous }) => sum + weightOf(event, previous), 0);
      const changes = events.map(({ event, previous }) => ({
        kind: event.kind,
        kv: copyOf(event),
        previous: previous && copyOf(previous),
      }));
      const revision = isPart ? undefined : response.revision;
      return { kind: "changed", id: Number(watchId), changes, revision, bytes };
    }
  }
}

function copyOf(kv: ReportedChange["kv"]): ReportedChange["kv"] {
  const { createRevision, modRevision, version, lease } = kv;
  const [key, value] = [withOwnBuffer(kv.key), withOwnBuffer(kv.value)];
  return { key, value, createRevision, modRevision, version, lease };
}
