import type { IncomingMessage } from "node:http";
import type { SharedLimits } from "@holdfast/grpc-server";
import { OverloadedError } from "@holdfast/replica";
import { GATEWAY_BODY_BYTES_MAX } from "./gateway-methods.ts";

/** A smaller body never waits for its turn, in bytes. */
const SMALL_BODY_BYTES = 32 * 1024;

class BodyTooLargeError extends Error {
  /** Fastify reads this field. */
  readonly statusCode = 413;

  constructor() {
    super(`the request has more than ${GATEWAY_BODY_BYTES_MAX} bytes`);
  }
}

/** Collects a body, and counts it in `requests` until it is complete. Rejects with OverloadedError if that limit evicts it. */
export function wholeBody(
  body: IncomingMessage,
  { requests, reads }: SharedLimits,
): Promise<Buffer> {
  if (Number(body.headers["content-length"]) > GATEWAY_BODY_BYTES_MAX) {
    return Promise.reject(new BodyTooLargeError());
  }
  // No later event would report that.
  if (body.destroyed) return Promise.reject(new Error("the client has left"));
  return new Promise((resolve, reject) => {
    const pieces: Buffer[] = [];
    let bytes = 0;
    const end = (failure?: Error): void => {
      body.off("data", add).off("end", end).off("error", end);
      account.close();
      const whole = pieces.splice(0);
      if (failure === undefined) resolve(Buffer.concat(whole));
      else reject(failure);
    };
    const add = (piece: Buffer): void => {
      pieces.push(piece);
      bytes += piece.length;
      if (bytes > GATEWAY_BODY_BYTES_MAX) return end(new BodyTooLargeError());
      account.set(bytes);
      if (bytes < SMALL_BODY_BYTES) return;
      reads.add(piece.length);
      if (!reads.isUsedUp) return;
      body.pause();
      reads.wait(() => body.resume());
    };
    const account = requests.open(() =>
      end(new OverloadedError("too many requests are incomplete")),
    );
    body.on("data", add).on("end", end).on("error", end);
  });
}
