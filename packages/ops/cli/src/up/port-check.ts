import { createServer } from "node:net";
import { setTimeout as pause } from "node:timers/promises";
import { addressOf, endpointsOf, HoldfastError, type Outcome } from "@holdfast/base";
import { type NodeConfig, parseAddress } from "@holdfast/config";

/** An address on which a node will listen. */
export interface ListenAddress {
  /** Such as `n1 client`. */
  readonly use: string;
  /** `host:port`. */
  readonly address: string;
}

const COMMAND_LENGTH_MAX = 120;
const POLL_MS = 20;

/**
 * Thrown if nodes cannot listen on some of their addresses. The message has the reason for each.
 */
export class PortsTakenError extends HoldfastError {
  readonly code = "PORT_TAKEN";
  readonly outcome: Outcome = "not-applied";
  override readonly retryable = true;
}

export function listenAddresses(nodes: readonly NodeConfig[]): readonly ListenAddress[] {
  return nodes.flatMap(({ id, listen }) =>
    (["client", "peer"] as const).flatMap((port) => {
      const fixed = endpointsOf(listen[port]).filter((one) => "port" in one && one.port > 0);
      return [...new Set(fixed.map(addressOf))].map((address) => ({
        use: `${id} ${port}`,
        address,
      }));
    }),
  );
}

/**
 * Checks that the addresses are free.
 *
 * @throws PortsTakenError with each rejected address and the reason, such as the process that uses
 * it
 */
export async function checkPorts(wanted: readonly ListenAddress[]): Promise<void> {
  const reasons = await Promise.all(wanted.map(rejectionReason));
  const rejected = reasons.filter((reason) => reason !== undefined);
  if (rejected.length > 0) throw new PortsTakenError(rejected.join("\n"));
}

/**
 * Waits until the addresses are free.
 *
 * @returns the addresses that are still in use after `withinMs`, each with its process
 */
export async function waitUntilFree(
  wanted: readonly ListenAddress[],
  withinMs: number,
): Promise<readonly string[]> {
  const deadline = performance.now() + withinMs;
  let taken = await notFree(wanted);
  while (taken.length > 0 && performance.now() < deadline) {
    await pause(POLL_MS);
    taken = await notFree(taken);
  }
  const reasons = await Promise.all(taken.map(rejectionReason));
  return reasons.filter((reason) => reason !== undefined);
}

async function notFree(wanted: readonly ListenAddress[]): Promise<readonly ListenAddress[]> {
  const codes = await Promise.all(wanted.map(({ address }) => tryListening(address)));
  return wanted.filter((_, index) => codes[index] !== undefined);
}

async function rejectionReason({ use, address }: ListenAddress): Promise<string | undefined> {
  const code = await tryListening(address);
  if (code === undefined) return undefined;
  if (code === "EADDRINUSE")
    return `${address} (${use}) is in use by ${await describeHolder(address)}`;
  if (code === "EADDRNOTAVAIL") return `${address} (${use}) is not a local address`;
  return `${address} (${use}) cannot be used: ${code}`;
}

/** Tries to listen on an address. Returns the error code, or `undefined` if it is free. */
function tryListening(address: string): Promise<string | undefined> {
  const { host, port } = parseAddress(address) ?? { host: address, port: 0 };
  return new Promise((resolve) => {
    const server = createServer();
    server.once("error", (failure: NodeJS.ErrnoException) =>
      resolve(failure.code ?? failure.message),
    );
    server.listen({ host, port, exclusive: true }, () => server.close(() => resolve(undefined)));
  });
}

async function describeHolder(address: string): Promise<string> {
  const port = parseAddress(address)?.port ?? 0;
  const { findPortHolder } = await import("@holdfast/server");
  const holder = await findPortHolder(port);
  return holder === undefined
    ? `another process; run \`lsof -nP -iTCP:${port} -sTCP:LISTEN\` to identify it`
    : `process ${holder.pid}: ${cut(holder.command)}`;
}

function cut(command: string): string {
  return command.length > COMMAND_LENGTH_MAX ? `${command.slice(0, COMMAND_LENGTH_MAX)}…` : command;
}
