import type { IncomingMessage } from "node:http";
import { ConnectionBudget, type SharedLimits, WORK_BYTES } from "@holdfast/grpc-http2";
import { OverloadedError } from "@holdfast/replica";

/** A smaller body never waits for its turn, in bytes. */
const SMALL_BODY_BYTES = 32 * 1024;
/** For its turn, a large body without a length counts as this share of the largest one. */
const UNKNOWN_SIZE_SHARE = 1 / 4;
/**
 * The node joins this many pieces of a body. A client may send pieces of one byte, and each needs
 * hundreds in memory.
 */
const LOOSE_PIECES_MAX = 1_024;

export interface BodyLimits {
  /** The size limit of one request, in bytes. */
  readonly requestBytesMax: number;
  readonly shared: SharedLimits;
}

export class BodyTooLargeError extends Error {
  constructor(bytesMax: number) {
    super(`the request exceeds ${bytesMax} bytes`);
  }
}

/**
 * Collects a body, and counts it in `requests` until it is complete. Rejects with OverloadedError
 * if that limit evicts it. A large body waits for its turn in `large`, and the connection's queue
 * ends that turn after the response.
 */
export function wholeBody(
  body: IncomingMessage,
  { shared: { requests, reads, large }, requestBytesMax: bytesMax }: BodyLimits,
): Promise<Buffer> {
  if (Number(body.headers["content-length"]) > bytesMax) {
    return Promise.reject(new BodyTooLargeError(bytesMax));
  }
  // No later event would report that.
  if (body.destroyed) return Promise.reject(new Error("the client has disconnected"));
  return new Promise((resolve, reject) => {
    const pieces: Buffer[] = [];
    const budget = ConnectionBudget.of(body.socket);
    let count = 0;
    let bytes = 0;
    const end = (failure?: Error): void => {
      body.off("data", add).off("end", end).off("error", end);
      reservation.release();
      const whole = pieces.splice(0);
      if (failure === undefined) resolve(Buffer.concat(whole));
      else reject(failure);
    };
    const add = (piece: Buffer): void => {
      pieces.push(piece);
      if (++count % LOOSE_PIECES_MAX === 0)
        pieces.push(Buffer.concat(pieces.splice(-LOOSE_PIECES_MAX)));
      bytes += piece.length;
      if (bytes > bytesMax) return end(new BodyTooLargeError(bytesMax));
      reservation.resize(bytes);
      const becomesLarge = bytes >= SMALL_BODY_BYTES && bytes - piece.length < SMALL_BODY_BYTES;
      // Clients without a login have their own limit, and must not keep users waiting.
      if (!becomesLarge || large === undefined || budget.isAnonymous)
        return pace(WORK_BYTES.frame + piece.length);
      body.pause();
      const expected = Number(body.headers["content-length"] ?? UNKNOWN_SIZE_SHARE * bytesMax);
      large.add(body.socket, body, { bytes: expected, resume: () => body.resume() });
    };
    const pace = (work: number): void => {
      budget.work(work);
      if (bytes < SMALL_BODY_BYTES) return;
      reads.add(work);
      if (!reads.isUsedUp && !budget.mustWait) return;
      body.pause();
      (budget.mustWait ? budget : reads).wait(() => body.resume());
    };
    const reservation = budget.open(
      requests.open(() => end(new OverloadedError("too many requests are incomplete"))),
    );
    body.on("data", add).on("end", end).on("error", end);
  });
}
