import type { Clock } from "@holdfast/base";
import { type Authorization, StreamCall } from "@holdfast/grpc-http2";
import { identityOf } from "../grpc/unary-call.ts";
import { STOPPED } from "./routed-call.ts";

const SESSION = "/holdfast.v1.Session/Open";
const ETCD_STREAMS = /\/(Watch|LeaseKeepAlive|Observe)$/;
/** The wall clock may jump, so a stream compares it with the expiry at least this often, in ms. */
const CHECK_MS = 60_000;

/**
 * Ends the streams that `authorize` admits when their tokens expire. Clients then open them again,
 * with a new token if they can get one.
 *
 * The streams of etcd's API outlive the token of a login, as in etcd, because not all of its
 * clients resume them. They do not outlive a token from an identity provider, which has no other
 * way to withdraw access.
 */
export function endingWithTokens(authorize: Authorization, clock: Clock): Authorization {
  return (path, call) => {
    const verdict = authorize(path, call);
    if (!(call instanceof StreamCall)) return verdict;
    const admitted = (rejection: Awaited<typeof verdict>) => {
      const { expires, isExternal } = identityOf(call) ?? {};
      const ends = path === SESSION || (isExternal && ETCD_STREAMS.test(path));
      if (rejection === undefined && ends && expires !== undefined && !call.isOver)
        endAt(call, expires * 1000, clock);
      return rejection;
    };
    return verdict instanceof Promise ? verdict.then(admitted) : admitted(verdict);
  };
}

function endAt(call: StreamCall, wallMs: number, clock: Clock): void {
  const wait = () =>
    clock.timer(Math.min(Math.max(0, wallMs - Date.now()), CHECK_MS), () => {
      if (Date.now() >= wallMs) call.fail(STOPPED);
      else cancel = wait();
    });
  let cancel = wait();
  for (const end of ["error", "finish", "cancelled"]) call.once(end, () => cancel());
}
