import type { ClusterAdmin, ClusterMember, EndpointAlarm, EtcdEndpoint } from "@holdfast/client";
import { EXIT } from "../../exit-codes.ts";
import type { GlobalOptions } from "../../global-options.ts";
import { nameOf } from "../../members/find-member.ts";
import { table } from "../../output/table.ts";
import { type Terminal, write } from "../../terminal.ts";
import { withAdmin } from "../../with-client.ts";

const HEAD: readonly string[] = ["ALARM", "MEMBER", "ID"];

interface Found {
  readonly alarms: readonly EndpointAlarm[];
  readonly members: readonly ClusterMember[];
}

export async function alarmList(terminal: Terminal, options: GlobalOptions): Promise<number> {
  const found = await withAdmin(terminal, options, (admin, call) =>
    atNode(admin, call, (node) => node.alarms(call)),
  );
  await print(terminal, options, found, "no alarms\n");
  return EXIT.ok;
}

/** Ends all alarms, except those of full disks, which end when the disk has free space. */
export async function alarmDisarm(terminal: Terminal, options: GlobalOptions): Promise<number> {
  const found = await withAdmin(terminal, options, (admin, call) =>
    atNode(admin, call, async (node) => {
      const ended: EndpointAlarm[] = [];
      for (const alarm of await node.alarms(call)) {
        if (await node.disarm(alarm, call)) ended.push(alarm);
      }
      return ended;
    }),
  );
  await print(terminal, options, found, "no alarms to disarm\n");
  return EXIT.ok;
}

/** Sends a request to the node that has just returned the members. */
async function atNode(
  admin: ClusterAdmin,
  call: { readonly timeoutMs: number },
  request: (node: EtcdEndpoint) => Promise<readonly EndpointAlarm[]>,
): Promise<Found> {
  const members = await admin.members(call);
  const { EtcdEndpoint } = await import("@holdfast/client");
  using node = new EtcdEndpoint(admin.endpoint ?? "");
  return { members, alarms: await request(node) };
}

async function print(
  terminal: Terminal,
  options: GlobalOptions,
  { alarms, members }: Found,
  none: string,
): Promise<void> {
  if (options.output === "json") {
    const wire = alarms.map(({ member, kind }) => ({ memberID: String(member), alarm: kind }));
    return write(terminal.out, `${JSON.stringify({ alarms: wire })}\n`);
  }
  if (alarms.length === 0) return write(terminal.out, none);
  const rows = alarms.map(({ member, kind }) => {
    const known = members.find(({ id }) => BigInt(id) === member);
    return [kind, known === undefined ? "-" : nameOf(known), member.toString(16)];
  });
  return write(terminal.out, table(terminal, HEAD, rows));
}
