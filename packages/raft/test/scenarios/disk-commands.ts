import { Disk } from "../harness/disk.ts";
import { memberOf, numberOf } from "./command-line.ts";
import type { Command } from "./scenario-cluster.ts";

export const DISK_COMMANDS: Readonly<Record<string, Command>> = {
  // persist n1 [2]: the oldest 2 writes, or all, become durable; only the last one is reported
  persist(cluster, { plain: [at, count] }) {
    const node = cluster.node(memberOf(at));
    if (node.writes.length === 0) throw new Error("there is no pending write");
    cluster.persist(node.id, count === undefined ? undefined : numberOf(count));
  },

  // persisted n1 3: reports write 3 again, or a write that does not exist
  persisted(cluster, { plain: [at, seq] }) {
    cluster.step(memberOf(at), { kind: "persisted", seq: numberOf(seq) });
  },

  // crash n1 [keeping=1]: loses all unreported writes but the oldest 1
  crash(cluster, { plain: [at], named }) {
    const node = cluster.node(memberOf(at));
    for (const write of node.writes.slice(0, numberOf(named.get("keeping") ?? "0"))) {
      node.disk.take(write);
    }
    cluster.crash(node.id);
  },

  restart(cluster, { plain }) {
    for (const word of plain) cluster.restart(memberOf(word));
  },

  // wipe n1: restarts with the same id and an empty disk, which Raft does not allow
  wipe(cluster, { plain: [at] }) {
    const node = cluster.node(memberOf(at));
    if (cluster.checker !== undefined) cluster.checker.disksAreReliable = false;
    node.disk = new Disk(node.disk.base);
    cluster.boot(node);
  },

  // state-durable n1 [5]: the applied state is durable up to entry 5, or completely
  "state-durable"(cluster, { plain: [at, index] }) {
    const node = cluster.node(memberOf(at));
    const upTo = index === undefined ? node.applied : numberOf(index);
    cluster.step(node.id, { kind: "state-durable", index: upTo });
  },

  // fetched n1 [1]: completes the oldest 1 reads of old entries, or all
  fetched(cluster, { plain: [at, count] }) {
    cluster.readEntries(memberOf(at), count === undefined ? undefined : numberOf(count));
  },
  "fetch-fails"(cluster, { plain: [at] }) {
    cluster.canReadEntries = false;
    cluster.readEntries(memberOf(at));
    cluster.canReadEntries = true;
  },

  // opened n1 n3 [at=5] [epoch=2]: n1 has opened a snapshot for n3; without `at`, it could not open
  // one
  opened(cluster, { plain: [at, of], named }) {
    const node = cluster.node(memberOf(at));
    const peer = memberOf(of);
    const epoch = epochIn(named) ?? node.wanted.get(peer);
    if (epoch === undefined) throw new Error(`${at} needs no snapshot for ${of}`);
    const word = named.get("at");
    const index = word === undefined ? undefined : numberOf(word);
    cluster.step(node.id, { kind: "snapshot-opened", peer, epoch, index });
  },

  // sent n1 n3 500 [epoch=2]: n1 has sent 500 bytes of its snapshot to n3
  sent(cluster, { plain: [at, of, bytes], named }) {
    const node = cluster.node(memberOf(at));
    const peer = memberOf(of);
    const epoch = epochIn(named) ?? node.wanted.get(peer) ?? 0;
    cluster.step(node.id, { kind: "snapshot-progress", peer, epoch, bytes: numberOf(bytes) });
  },

  // closed n1 n3 [epoch=2]: n3's download from n1 has ended
  closed(cluster, { plain: [at, of], named }) {
    const node = cluster.node(memberOf(at));
    const peer = memberOf(of);
    const epoch = epochIn(named) ?? node.wanted.get(peer) ?? 0;
    cluster.step(node.id, { kind: "snapshot-closed", peer, epoch });
  },

  // staged n3: n3 has fetched its snapshot completely
  staged(cluster, { plain: [at] }) {
    const { id, snapshotFetch } = cluster.node(memberOf(at));
    if (snapshotFetch === undefined) throw new Error(`${at} fetches no snapshot`);
    cluster.stageSnapshot(id);
  },

  // gives-up n3: n3 could not fetch or write its snapshot
  "gives-up"(cluster, { plain: [at] }) {
    const node = cluster.node(memberOf(at));
    const { snapshotFetch } = node;
    if (snapshotFetch === undefined) throw new Error(`${at} fetches no snapshot`);
    node.snapshotFetch = undefined;
    cluster.step(node.id, { kind: "snapshot-given-up", meta: snapshotFetch.meta });
  },
};

/** `undefined` without `epoch=`: the command then means the last session that needed a snapshot. */
function epochIn(named: ReadonlyMap<string, string>): number | undefined {
  const word = named.get("epoch");
  return word === undefined ? undefined : numberOf(word);
}
