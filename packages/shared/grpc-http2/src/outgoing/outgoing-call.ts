import { status } from "@grpc/grpc-js";
import type { CallStatus } from "../calls.ts";
import type { HeaderField, HeaderList } from "../http2/header-blocks.ts";
import { MessageReader } from "../message-reader.ts";
import type { UnsentRequest } from "./unsent-request.ts";

export interface CallEvents<Response> {
  received(response: Response): void;
  /** Called once. */
  ended(end: CallStatus): void;
}

/** The settings and further events of a call that a proxy passes on. */
export interface Relay {
  /** Further headers of the request. */
  readonly headers: HeaderList;
  /** Called before `ended` if the server has ended the call. */
  trailers(fields: readonly HeaderField[]): void;
  /** Called before `ended` if the server has certainly not started the call. */
  unserved(): void;
}

/**
 * A response of this size, such as a snapshot chunk, gets its buffer at once. Only this side opens
 * calls, so a server cannot reserve much memory that way.
 */
const EXPECTED_BYTES = 256 * 1024;

/** The state of one call of an {@link import("./outgoing-connection.ts").OutgoingConnection}. */
export class OutgoingCall {
  readonly id: number;
  readonly events: CallEvents<Buffer>;
  readonly relay: Relay | undefined;
  readonly reader: MessageReader;
  readonly unsent: UnsentRequest[] = [];
  /** `ending`: no request follows those in {@link unsent}. `ended`: the server knows that. */
  requests: "open" | "ending" | "ended" = "open";
  /** How far the server's window for this stream differs from its initial window, in bytes. */
  credit = 0;
  /** Bytes of DATA received since the last WINDOW_UPDATE for this stream. */
  uncredited = 0;
  /** The status if the server ends the stream now. */
  status: CallStatus = { code: status.UNAVAILABLE, details: "the response is missing a status" };

  constructor(id: number, events: CallEvents<Buffer>, messageBytesMax: number, relay?: Relay) {
    this.relay = relay;
    this.id = id;
    this.events = events;
    this.reader = new MessageReader("identity", messageBytesMax);
    this.reader.largestBytes = EXPECTED_BYTES;
  }

  /** The size of the next request to send; 0 if there is none. */
  get nextBytes(): number {
    return this.unsent[0]?.length ?? 0;
  }

  /** Takes the status from the headers or trailers of the response, if they have one. */
  readStatus(fields: readonly HeaderField[]): void {
    const [http = "200", code, message = ""] = [":status", "grpc-status", "grpc-message"].map(
      (wanted) => fields.find(({ name }) => name === wanted)?.value,
    );
    if (code !== undefined) {
      const known = /^\d+$/.test(code) && Number(code) in status;
      this.status = { code: known ? Number(code) : status.UNKNOWN, details: decoded(message) };
    } else if (http !== "200") {
      const details = `the server responded with HTTP status ${http}`;
      this.status = { code: status.UNAVAILABLE, details };
    }
  }
}

/** gRPC percent-encodes messages. An invalid one is used as it is. */
function decoded(message: string): string {
  try {
    return decodeURIComponent(message);
  } catch {
    return message;
  }
}
