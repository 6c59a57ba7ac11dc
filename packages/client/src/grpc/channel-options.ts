import { isIP } from "node:net";
import type { ChannelOptions } from "@grpc/grpc-js";
import { httpProxyFor } from "./http-proxy.ts";

/**
 * The channel options that the client uses. A closed type, because grpc-js ignores misspelt names.
 */
interface KnownChannelOptions {
  readonly "grpc.use_local_subchannel_pool": 1;
  readonly "grpc.initial_reconnect_backoff_ms": number;
  readonly "grpc.max_reconnect_backoff_ms": number;
  readonly "grpc.max_send_message_length": number;
  readonly "grpc.max_receive_message_length": number;
  readonly "grpc-node.flow_control_window": number;
  readonly "grpc.keepalive_time_ms": number;
  readonly "grpc.keepalive_timeout_ms": number;
  readonly "grpc.enable_retries": 0;
  readonly "grpc.service_config_disable_resolution": 1;
  readonly "grpc.enable_http_proxy": 0 | 1;
}

/** Maximum size of one request. */
const MESSAGE_BYTES_MAX: number = 64 * 1024 * 1024;
/** Maximum size of one response. The results of one batch of writes can have 256 MiB. */
const RESPONSE_BYTES_MAX: number = 272 * 1024 * 1024;

/**
 * How much a node may send before the client has read it. With HTTP/2's initial window of 64 KiB,
 * the results of a thousand reads would wait several times for the client.
 */
const WINDOW_BYTES: number = 4 * 1024 * 1024;

/**
 * Each channel has its own connection and reconnects quickly. The client retries on its own, not
 * through gRPC.
 */
const KNOWN_OPTIONS: Omit<KnownChannelOptions, "grpc.enable_http_proxy"> = {
  "grpc.use_local_subchannel_pool": 1,
  "grpc.initial_reconnect_backoff_ms": 50,
  "grpc.max_reconnect_backoff_ms": 500,
  "grpc.max_send_message_length": MESSAGE_BYTES_MAX,
  "grpc.max_receive_message_length": RESPONSE_BYTES_MAX,
  "grpc-node.flow_control_window": WINDOW_BYTES,
  "grpc.keepalive_time_ms": 10_000,
  "grpc.keepalive_timeout_ms": 5000,
  "grpc.enable_retries": 0,
  "grpc.service_config_disable_resolution": 1,
};

/** The channel options for the node at `host:port`. */
export function channelOptions(address: string): ChannelOptions {
  const isProxied = httpProxyFor(address, process.env) !== undefined;
  const options: KnownChannelOptions = {
    ...KNOWN_OPTIONS,
    // grpc-js would send the address as the TLS server name, which Node.js 26 rejects
    // (test/upstream/grpc-js-cannot-reach-ip-addresses-with-tls.sh).
    ...(ipAddressOf(address) && { "grpc.ssl_target_name_override": "ip-address.invalid" }),
    "grpc.enable_http_proxy": isProxied ? 1 : 0,
  };
  return { ...options };
}

/** The host of `host:port`, if it is an IP address. */
export function ipAddressOf(address: string): string | undefined {
  const host = address.replace(/^\[|\]?:\d+$/g, "");
  return isIP(host) === 0 ? undefined : host;
}
