import type { ServerDuplexStream } from "@grpc/grpc-js";
import type { WatchRejection, WatchStream } from "@holdfast/api";
import type { AuditLog } from "@holdfast/auth";
import type { EventLoop } from "@holdfast/base";
import type { AuthorizedCall } from "@holdfast/grpc-http2";
import {
  decodeWatchCreate,
  statusOfError,
  type WatchHandlers,
  type WireWatchRequest,
} from "@holdfast/protocol";
import { ReplicaStoppedError } from "@holdfast/replica";
import type { ClientServices } from "../../client-services.ts";
import { CallOutbox } from "../call-outbox.ts";
import type { Methods } from "../counted-methods.ts";
import { EventEncoder } from "../event-encoder.ts";
import { contextOf } from "../unary-call.ts";
import { type WatchOutbox, type WatchResponse, WatchResponses } from "../watch-responses.ts";

type Call = ServerDuplexStream<WireWatchRequest, WatchResponse>;

/**
 * Maximum bytes of responses that a client has not read. Above it, the node stops reading the
 * client's requests.
 */
const OUTBOX_BYTES_MAX = 8 * 1024 * 1024;

/**
 * A client that reconnects creates all its watches at once. The node handles this many requests of
 * a stream at a time.
 */
const REQUESTS_PER_ITERATION = 128;

/** The event of a call that makes its watches continue on another node. */
export const HAND_OVER = "hand-over";

/** etcdserverpb.Watch */
export function watchHandlers({
  watches,
  headers,
  edge: { eventLoop, audit },
}: ClientServices): Methods<WatchHandlers> {
  const encoder = new EventEncoder();
  return {
    Watch: (calls) => (call: Call) => {
      calls.streamStarted(call);
      let stream: WatchStream | undefined;
      const responseRead = (): void => stream?.responsesRead();
      const outbox = new CallOutbox(call, { calls, bytesMax: OUTBOX_BYTES_MAX, responseRead });
      const sink = new WatchResponses(outbox, headers, eventLoop, encoder);
      try {
        stream = watches.open(sink, contextOf(call));
        forwardRequests(call, stream, { outbox, audit, eventLoop });
      } catch (error) {
        outbox.close(statusOfError(error) ?? calls.unexpected(error));
      }
      call.on(HAND_OVER, () =>
        stream?.failed(new ReplicaStoppedError("continue on another node", "not-applied")),
      );
      call.on("cancelled", () => {
        stream?.close();
        outbox.cancelled();
      });
    },
  };
}

/**
 * Passes the client's requests on. There is no `end` handler, because a client that has closed its
 * half of the stream still receives events.
 */
function forwardRequests(
  call: Call,
  stream: WatchStream,
  parts: {
    readonly outbox: WatchOutbox;
    readonly audit: AuditLog | undefined;
    readonly eventLoop: EventLoop;
  },
): void {
  const { outbox, audit, eventLoop } = parts;
  let requests = 0;
  call.on("data", ({ create_request, cancel_request, progress_request }: WireWatchRequest) => {
    if (++requests % REQUESTS_PER_ITERATION === 0) {
      outbox.pause();
      void eventLoop.next().then(() => outbox.resume());
    }
    if (create_request) {
      const request = decodeWatchCreate(create_request);
      const note = (rejection: WatchRejection | undefined): void =>
        audit?.watch(call as unknown as AuthorizedCall, request, rejection);
      const created = stream.create(request);
      if (!(created instanceof Promise)) return note(created);
      outbox.pause();
      void created.then((rejection) => {
        note(rejection);
        outbox.resume();
      });
    } else if (cancel_request) stream.cancel(BigInt(cancel_request.watch_id));
    else if (progress_request) stream.progress();
  });
}
