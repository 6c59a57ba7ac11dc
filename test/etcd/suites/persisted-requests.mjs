// node persisted-requests.mjs DIRECTORY...
// Prints the requests in the write-ahead log of a stopped cluster, as JSON for the model of etcd's
// robustness suite.
import { FIRST_GROUP, silentLogger } from "@holdfast/base";
import { SystemClock } from "@holdfast/base/node";
import { batchOfEntry, decodeBatch } from "@holdfast/protocol/commands";
import { StoreDisk } from "@holdfast/storage";

const READ_BYTES = 1024 * 1024;
const text = (bytes) => Buffer.from(bytes).toString();

/** Returns no entries if the log begins with a snapshot. */
async function entriesIn(path) {
  const disk = await StoreDisk.open({
    path,
    reserveBytes: 0,
    clock: new SystemClock(),
    logger: silentLogger,
  });
  const { head, lastIndex } = disk.log.outline(FIRST_GROUP);
  const entries = [];
  while (head.compacted.index === 0 && entries.length < lastIndex)
    entries.push(...(await disk.log.read(FIRST_GROUP, entries.length + 1, lastIndex, READ_BYTES)));
  await disk.close();
  return entries;
}

/** A node proposes a batch again after a leader change, and only the first one counts. */
function* operationsIn(entries) {
  const seen = new Set();
  const acknowledged = new Map();
  for (const { payload } of entries.filter(({ kind }) => kind === "commands")) {
    const { session, firstSequence, ackedBelow, operations } = decodeBatch(batchOfEntry(payload));
    const id = session.toHex();
    if (!acknowledged.has(id) && operations[0].kind !== "session-open") continue;
    acknowledged.set(id, Math.max(ackedBelow, acknowledged.get(id) ?? 0));
    for (const [at, operation] of operations.entries()) {
      const sequence = firstSequence + at;
      if (sequence >= acknowledged.get(id) && !seen.has(`${id} ${sequence}`)) yield operation;
      seen.add(`${id} ${sequence}`);
    }
  }
}

function requestOf(operation) {
  const { kind, id, revision, compares, success, failure } = operation;
  switch (kind) {
    case "put":
    case "delete-range":
      return { Type: "txn", Txn: { OperationsOnSuccess: [stepOf(operation)] } };
    case "txn":
      return {
        Type: "txn",
        Txn: {
          Conditions: compares.map(conditionOf),
          OperationsOnSuccess: success.map(stepOf),
          OperationsOnFailure: failure.map(stepOf),
        },
      };
    case "lease-grant":
      return { Type: "leaseGrant", LeaseGrant: { LeaseID: id } };
    case "lease-revoke":
      return { Type: "leaseRevoke", LeaseRevoke: { LeaseID: id } };
    case "compact":
      return { Type: "compact", Compact: { Revision: revision } };
    default:
      return [];
  }
}

function conditionOf({ key, target, operand }) {
  return {
    Key: text(key),
    [target === "version" ? "ExpectedVersion" : "ExpectedRevision"]: operand,
  };
}

function stepOf({ kind, key, value, lease, query }) {
  if (kind === "delete-range") return { Type: "delete-operation", Delete: { Key: text(key) } };
  if (kind === "put")
    return {
      Type: "put-operation",
      Put: { Key: text(key), Value: { Value: text(value) }, LeaseID: lease },
    };
  return {
    Type: "range-operation",
    Range: { Start: text(query.key), End: text(query.rangeEnd), Limit: query.limit },
  };
}

const logs = await Promise.all(process.argv.slice(2).map(entriesIn));
// As in an election, the log with the latest entry has all committed ones.
const lastTerm = (entries) => entries.at(-1)?.term ?? 0;
const [latest] = logs.sort((a, b) => lastTerm(b) - lastTerm(a) || b.length - a.length);
const json = JSON.stringify([...operationsIn(latest)].flatMap(requestOf), (_, value) =>
  typeof value === "bigint" ? `int64 ${value}` : value,
);
process.stdout.write(json.replace(/"int64 (-?\d+)"/g, "$1"));
