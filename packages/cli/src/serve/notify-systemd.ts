import { execFile } from "node:child_process";
import { promisify } from "node:util";
import { type Logger, messageOf } from "@holdfast/base";

const NOTIFY_MS_MAX = 10_000;

/**
 * Tells systemd that the node is ready, if a unit with `Type=notify` has started it. Never rejects.
 *
 * Node.js cannot send datagrams to a Unix socket, so systemd's own program sends the message.
 */
export async function notifySystemd(logger: Logger): Promise<void> {
  if (!process.env["NOTIFY_SOCKET"]) return;
  try {
    await promisify(execFile)("systemd-notify", ["--ready"], { timeout: NOTIFY_MS_MAX });
    logger.info(
      {},
      "told systemd that the node is ready; a unit with User= needs NotifyAccess=all",
    );
  } catch (failure) {
    logger.warn(
      { reason: messageOf(failure) },
      "systemd-notify failed: install it, or use Type=exec",
    );
  }
}
