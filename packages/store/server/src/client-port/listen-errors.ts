import { HoldfastError } from "@holdfast/base";
import type { PortHolder } from "./port-holder.ts";

/** Another process listens on the port already. */
export class PortTakenError extends HoldfastError {
  readonly code = "PORT_TAKEN";
  readonly outcome = "not-applied";
  override readonly retryable = true;
  readonly port: number;
  /**
   * The process that listens on the port. Only known on Linux, and for processes of the same user.
   */
  readonly holder: PortHolder | undefined;

  constructor(address: string, port: number, holder: PortHolder | undefined) {
    super(
      `port ${port} of ${address} is in use${describe(holder)}; stop that process or configure another port`,
    );
    this.port = port;
    this.holder = holder;
  }
}

/** The node cannot listen on the address, for a reason other than a port in use. */
export class ListenError extends HoldfastError {
  readonly code = "CANNOT_LISTEN";
  readonly outcome = "not-applied";
}

function describe(holder: PortHolder | undefined): string {
  if (holder === undefined) return "";
  const command = holder.command === "" ? "" : ` (${holder.command})`;
  return ` by process ${holder.pid}${command}`;
}
