/** Patterns for output that differs between clusters, and their replacements. */
const OWN_WORDS: readonly (readonly [RegExp, string])[] = [
  [/\b0x[0-9a-f]+\??/g, "0x"],
  [/"(ts|took)":[\d.]+/g, '"$1":"(own)"'],
  [/"(ts|target|caller|address)":"[^"]*"/g, '"$1":"(own)"'],
  [/\b\d{4}-\d\d-\d\d[T ]\d\d:\d\d:\d\d\S*/g, "(time)"],
  [/\b\d+(\.\d+)?(ns|µs|ms|m?s)\b/g, "(duration)"],
  [/\b\d+(\.\d+)? (B|kB|MB|GB)\b/g, "(size)"],
  [/\b\d+%/g, "(share)"],
  [/\b[0-9a-f]{10,16}\b/g, "(id)"],
  [/\b3\.(4\.23|7\.\d)\b/g, "(version)"],
  [/LocalAddr: '[^']*'/g, "LocalAddr: (own)"],
  [/remaining\((-?)\d+s\)/g, "remaining($1seconds)"],
  // Term and indices of `endpoint status`, in a line or a table.
  [
    /\b(true|false),? [|│]? ?(true|false),? [|│]? ?\d+,? [|│]? ?\d+,? [|│]? ?\d+/g,
    "$1 $2 (indices)",
  ],
];

/** Fields that differ between clusters, with their names in protobuf and in `-w fields`. */
const OWN_FIELDS: ReadonlySet<string> = new Set(
  [
    "cluster_id member_id raft_term version leader raftIndex raftTerm raftAppliedIndex dbSize",
    "dbSizeInUse dbSizeQuota storageVersion hash ID id lease ClusterID MemberID RaftTerm Version DBSize DBSizeInUse Leader RaftIndex",
    "RaftAppliedIndex Hash Lease ttl TTL memberID",
  ].flatMap((line) => line.split(" ")),
);
const OWN = "(own)";

export interface OwnTexts {
  readonly endpoints: readonly string[];
  readonly peers: readonly string[];
  /** The directory that replaces `{directory}` in the command. */
  readonly directory: string;
}

/** Replaces everything in an output of etcdctl that may differ between clusters. */
export function normaliseOutput(text: string, own: OwnTexts): string {
  const lines = text.split("\n").map((line) => jsonLine(line) ?? fieldLine(line) ?? line);
  const narrow = lines
    .join("\n")
    .replace(/-{4,}/g, "----")
    .replace(/─+/g, "─")
    .replace(/ {2,}/g, " ");
  return replaceAll(narrow, own);
}

function replaceAll(text: string, { endpoints, peers, directory }: OwnTexts): string {
  let replaced = text.replaceAll(directory, "(directory)");
  for (const [at, endpoint] of endpoints.entries())
    replaced = replaced.replaceAll(endpoint, `(client ${at + 1})`);
  for (const [at, peer] of peers.entries())
    replaced = replaced.replaceAll(peer, `(peer ${at + 1})`);
  for (const [pattern, word] of OWN_WORDS) replaced = replaced.replace(pattern, word);
  return replaced;
}

/** Handles a line of `-w fields`: `"Field" : value`. */
function fieldLine(line: string): string | undefined {
  const name = /^"(\w+)" : /.exec(line)?.[1];
  if (name === undefined || !OWN_FIELDS.has(name)) return undefined;
  return line.endsWith(" : 0") ? line : `"${name}" : ${OWN}`;
}

function jsonLine(line: string): string | undefined {
  if (!/^[[{]/.test(line)) return undefined;
  try {
    return JSON.stringify(JSON.parse(line), (name, value: unknown) =>
      OWN_FIELDS.has(name) && value !== 0 && typeof value !== "object" ? OWN : value,
    );
  } catch {
    return undefined;
  }
}
