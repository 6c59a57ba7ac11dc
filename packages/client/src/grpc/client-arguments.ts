import { isIP } from "node:net";
import {
  type ChannelCredentials,
  type ClientOptions,
  InterceptingCall,
  type Interceptor,
  status,
} from "@grpc/grpc-js";
import { SystemClock } from "@holdfast/protocol/runtime";
import { channelOptions } from "./channel-options.ts";
import { targetByName } from "./name-resolver.ts";

/**
 * The arguments for a gRPC client of the node at `host:port`. grpc-js uses the global timers, which
 * application tests may fake. With these arguments the client still connects, and its calls
 * still time out on schedule.
 */
export function clientArguments(
  address: string,
  credentials: ChannelCredentials,
  interceptors: readonly Interceptor[] = [],
): readonly [string, ChannelCredentials, ClientOptions] {
  const options = channelOptions(address);
  // Through a proxy, grpc-js uses its default resolver in any case.
  const target = options["grpc.enable_http_proxy"] === 0 ? directTarget(address) : address;
  return [target, credentials, { interceptors: [...interceptors, enforceDeadline], ...options }];
}

/** Returns the interceptors that add a header to each call; none without a value. */
export function sending(header: string, value: string | undefined): Interceptor[] {
  if (value === undefined) return [];
  return [
    (options, nextCall) =>
      new InterceptingCall(nextCall(options), {
        start: (metadata, listener, next) => {
          metadata.set(header, value);
          next(metadata, listener);
        },
      }),
  ];
}

function directTarget(address: string): string {
  const version = isIP(address.replace(/^\[|\]?:\d+$/g, ""));
  // The default resolver needs a timer to return an IP address.
  if (version !== 0) return `ipv${version}:${address}`;
  return /^[\w.-]+:\d+$/.test(address) ? targetByName(address) : address;
}

const clock = new SystemClock();
/**
 * grpc-js gets this much time, in ms, to report a deadline first, because it also says whether the
 * call was sent.
 */
const GRACE_MS = 100;

const enforceDeadline: Interceptor = (options, nextCall) => {
  const call = nextCall(options);
  const { deadline } = options;
  if (deadline === undefined) return new InterceptingCall(call);
  return new InterceptingCall(call, {
    start: (metadata, _listener, next) => {
      const cancel = clock.timer(Math.max(0, Number(deadline) - Date.now()) + GRACE_MS, () =>
        call.cancelWithStatus(status.DEADLINE_EXCEEDED, "Deadline exceeded"),
      );
      next(metadata, {
        onReceiveStatus: (final, pass) => {
          cancel();
          pass(final);
        },
      });
    },
  });
};
