// The interfaces that Holdfast shares with etcd, besides gRPC: the JSON gateway and the command
// line.
import { execFile } from "node:child_process";
import { once } from "node:events";
import { writeFile } from "node:fs/promises";
import { Agent, request } from "node:http";
import { join } from "node:path";
import { json } from "node:stream/consumers";
import { promisify } from "node:util";

const OUTPUT_BYTES_MAX = 256 * 1024 * 1024;

const base64 = (text) => Buffer.from(text).toString("base64");

/** Calls the leader, because a follower would be slower in one store and not in the next. */
export async function gateway({ addresses }) {
  const agent = new Agent({ keepAlive: true });
  const post = async (address, path, body) => {
    const sent = request(`http://${address}/v3/${path}`, { method: "POST", agent });
    const [response] = await once(sent.end(JSON.stringify(body)), "response");
    const fields = await json(response);
    if (response.statusCode !== 200) throw new Error(fields.message);
    return fields;
  };
  const statuses = await Promise.all(addresses.map((one) => post(one, "maintenance/status", {})));
  const leader = addresses[statuses.findIndex((one) => one.leader === one.header.member_id)];
  if (leader === undefined) throw new Error("there is no leader");
  const range = async (fields) => (await post(leader, "kv/range", fields)).kvs;
  return {
    put: (key, value) => post(leader, "kv/put", { key: base64(key), value: base64(value) }),
    get: async (key) => atob((await range({ key: base64(key) }))[0].value),
    list: async (prefix) =>
      (await range({ key: base64(prefix), range_end: base64(`${prefix}~`) })).length,
  };
}

/** `holdfast` or `etcdctl`. etcdctl has no import, and its export is a `get` that prints JSON. */
export function command({ kind, command: [program, ...before], addresses, scratch }) {
  const run = async (...args) => {
    const all = [...before, `--endpoints=${addresses}`, ...args];
    return (await promisify(execFile)(program, all, { maxBuffer: OUTPUT_BYTES_MAX })).stdout;
  };
  let files = 0;
  return {
    get: (key) => run("get", key),
    list: async (prefix) => (await run("get", prefix, "--prefix")).split(prefix).length - 1,
    async export(prefix) {
      const file = join(scratch, `export.${files++}`);
      if (kind === "etcd") await writeFile(file, await run("get", prefix, "--prefix", "-w=json"));
      else await run("kv", "export", file, "--prefix", prefix);
      return file;
    },
    import: (file, prefix, into) => run("kv", "import", file, "--prefix", prefix, "--into", into),
  };
}
