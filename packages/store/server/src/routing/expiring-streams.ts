import type { Authenticator } from "@holdfast/auth";
import type { Clock } from "@holdfast/base";
import { type Authorization, StreamCall } from "@holdfast/grpc-http2";
import { identityOf } from "../grpc/unary-call.ts";
import { STOPPED } from "./routed-call.ts";

const SESSION = "/holdfast.v1.Session/Open";
const ETCD_STREAMS = /\/(Watch|LeaseKeepAlive|Observe)$/;
/**
 * How often a stream checks its credentials, in ms. They may be withdrawn, or the clock may jump.
 */
const CHECK_MS = 5_000;

/**
 * Ends the streams that `authorize` admits when their tokens expire. Clients then open them again,
 * with a new token if they can get one.
 *
 * The streams of etcd's API outlive the token of a login, as in etcd, because not all of its
 * clients resume them. They do not outlive a token from an identity provider, which has no other
 * way to withdraw access. Nor do they outlive that token's key, or the binding of the name in a JWT
 * or a certificate.
 */
export function endingWithTokens(
  authorize: Authorization,
  clock: Clock,
  authenticator: Authenticator,
): Authorization {
  return (path, call) => {
    const verdict = authorize(path, call);
    if (!(call instanceof StreamCall)) return verdict;
    const admitted = (rejection: Awaited<typeof verdict>) => {
      const identity = identityOf(call);
      if (rejection !== undefined || !identity?.name || call.isOver) return rejection;
      const { expires = Number.POSITIVE_INFINITY } = identity;
      const isOfLogin = identity.expires !== undefined && !identity.isExternal;
      if (path === SESSION || (!isOfLogin && ETCD_STREAMS.test(path)))
        endAt(
          call,
          expires * 1000,
          clock,
          async () => !isOfLogin && authenticator.isWithdrawn(call),
        );
      return rejection;
    };
    return verdict instanceof Promise ? verdict.then(admitted) : admitted(verdict);
  };
}

function endAt(
  call: StreamCall,
  wallMs: number,
  clock: Clock,
  isWithdrawn: () => Promise<boolean>,
): void {
  const check = async (): Promise<void> => {
    if (Date.now() >= wallMs || (await isWithdrawn())) call.fail(STOPPED);
    else if (!call.isOver) cancel = wait();
  };
  const wait = () =>
    clock.timer(Math.min(Math.max(0, wallMs - Date.now()), CHECK_MS), () => void check());
  let cancel = wait();
  for (const end of ["error", "finish", "cancelled"]) call.once(end, () => cancel());
}
