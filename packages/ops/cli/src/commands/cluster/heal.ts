import { endpointsOf, type GlobalOptions } from "../../global-options.ts";
import { showResult } from "../../output/show-result.ts";
import type { Terminal } from "../../terminal.ts";
import { findTunnels } from "../../tunnels.ts";
import { foreignAddresses, leaderAt, withAdmin } from "../../with-client.ts";

/** Prints the leader's decisions about the voters and standbys. */
export async function healExplain(terminal: Terminal, options: GlobalOptions): Promise<number> {
  const decisions = await withAdmin(terminal, options, async (admin, call) => {
    const members = await admin.members(call);
    const leader = await leaderAt(admin, call);
    const replied = admin.endpoint ?? "";
    const reachable = await findTunnels(endpointsOf(options, terminal));
    const address = reachable(members.find(({ id }) => id === leader)?.clientAddress ?? replied);
    const foreign = await foreignAddresses([replied], [address]);
    const { AdminEndpoint } = await import("@holdfast/client");
    // If the node that replied is not the leader, it says so.
    using node = new AdminEndpoint(foreign.has(address) ? replied : address);
    return await node.explainHealing(call);
  });
  return showResult(terminal, options, { decisions }, `${decisions.join("\n")}\n`);
}

export function healPause(terminal: Terminal, options: GlobalOptions): Promise<number> {
  return setHealing(terminal, options, true);
}

export function healResume(terminal: Terminal, options: GlobalOptions): Promise<number> {
  return setHealing(terminal, options, false);
}

async function setHealing(
  terminal: Terminal,
  options: GlobalOptions,
  paused: boolean,
): Promise<number> {
  await withAdmin(terminal, options, (admin, call) =>
    admin.change({ kind: "set-healing", paused }, call),
  );
  const text = paused
    ? "healing is paused: no voter will be replaced until you run holdfast cluster heal resume"
    : "healing resumed: standbys will replace voters that remain disconnected for too long";
  return showResult(terminal, options, { paused }, `${text}\n`);
}
