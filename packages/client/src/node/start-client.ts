import {
  type Priority,
  SystemClock,
  SystemEventLoop,
  SystemRandom,
} from "@holdfast/protocol/runtime";
import { type ClientLimits, toLimits } from "../core/base/client-limits.ts";
import { type Fields, RECORD, TEXT } from "../core/base/fields.ts";
import { CALL_FIELDS } from "../core/calls/call-options.ts";
import type { StatusSource } from "../core/cluster/cluster-status.ts";
import { SessionClient } from "../core/connection/session-client.ts";
import type { KeyspaceRoute } from "../core/connection/session-link.ts";
import type { SessionTransport } from "../core/connection/session-transport.ts";
import { Holdfast, type KeyspaceDeps } from "../core/holdfast.ts";
import type { WatchTransport } from "../core/watches/watch-transport.ts";
import { callTracer } from "./call-spans.ts";
import { FUNCTION_TRACKER } from "./function-tracker.ts";

/** Client settings that apply to both remote and embedded stores. */
export interface ClientOptions {
  /** Cancels the attempt to connect. It has no effect once the client is connected. */
  readonly signal?: AbortSignal | undefined;
  /**
   * Timeout for reaching a node, in ms.
   *
   * @default 5000
   */
  readonly timeoutMs?: number | undefined;
  /**
   * The default call timeout, in ms.
   *
   * @default 5000
   */
  readonly callTimeoutMs?: number | undefined;
  /**
   * The default call priority. See {@link CallOptions.priority}.
   *
   * @default "normal"
   */
  readonly priority?: Priority | undefined;
  /**
   * This client's zone. Serializable reads use the nodes in this zone of the cluster file, if
   * there are any.
   */
  readonly zone?: string | undefined;
  /** Overrides some of {@link CLIENT_LIMITS}. */
  readonly limits?: Partial<ClientLimits> | undefined;
}

export const CALL_TIMEOUT_MS = 5000;

export const CLIENT_FIELDS: Fields<ClientOptions> = {
  callTimeoutMs: CALL_FIELDS.timeoutMs,
  zone: TEXT,
  limits: RECORD,
  ...CALL_FIELDS,
};

/** How a client reaches the nodes: over gRPC, or inside its process. */
export interface Transports {
  readonly sessions: SessionTransport;
  readonly watches: WatchTransport;
  readonly status: StatusSource;
  /** Whether this process runs the only member of the store. */
  readonly isLocal?: boolean | undefined;
  readonly keyspace?: string | undefined;
  /** Present if the transports choose a keyspace. */
  readonly route?: KeyspaceRoute | undefined;
  /** Absent in a store without a cluster. */
  keyspaces?(session: SessionClient): KeyspaceDeps;
}

/** Returns a client when a node has accepted it. The caller has checked the arguments. */
export async function startClient(
  addresses: readonly string[],
  transports: Transports,
  options: ClientOptions,
): Promise<Holdfast> {
  const { signal, timeoutMs = 5000 } = options;
  const { client, session } = createClient(addresses, transports, options);
  await session.open({ signal, timeoutMs });
  return client;
}

/** Returns a client whose session has not begun to connect. */
export function createClient(
  addresses: readonly string[],
  transports: Transports,
  options: ClientOptions,
): { readonly client: Holdfast; readonly session: SessionClient } {
  const limits = toLimits(options.limits);
  const { callTimeoutMs = CALL_TIMEOUT_MS, priority, zone } = options;
  const clock = new SystemClock();
  const random = new SystemRandom();
  const session = new SessionClient(
    {
      clock,
      eventLoop: new SystemEventLoop(),
      random,
      transport: transports.sessions,
    },
    {
      addresses,
      limits,
      route: transports.route,
      warn: (message) => process.emitWarning(message, "HoldfastWarning"),
    },
  );
  const watching = { deps: { clock, random, transport: transports.watches }, limits };
  const settings = {
    timeoutMs: callTimeoutMs,
    priority,
    zone,
    watching,
    isLocal: transports.isLocal,
    keyspace: transports.keyspace,
    tracer: callTracer({
      keyspace: transports.keyspace,
      address: () => (transports.isLocal ? undefined : (session.address ?? addresses[0])),
    }),
    functions: FUNCTION_TRACKER,
  };
  const keyspaces = transports.keyspaces?.(session);
  return { client: new Holdfast(session, transports.status, settings, keyspaces), session };
}
