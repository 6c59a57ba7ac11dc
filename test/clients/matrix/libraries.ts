import { execFile } from "node:child_process";
import { fileURLToPath } from "node:url";
import { promisify } from "node:util";
import { cached } from "../../support/cache.ts";

type Command = readonly [string, ...string[]];

/** The work that lasts for a whole cell: two watches, a keep-alive, a lock waiter, an observer. */
export const STREAMS = ["busy", "quiet", "lease", "lock", "observer"] as const;
export type Stream = (typeof STREAMS)[number];

/**
 * A client library, and a program that uses it with its default options and never retries.
 *
 * The program's arguments are a lease TTL in seconds, and `ID=host:port,…` for each client. Until
 * it is killed, it prints lines of the form `TIME ID WORK KIND DETAIL`, with the time in ms since
 * the epoch:
 *
 * | work | what the client does | the detail of `ok` |
 * | --- | --- | --- |
 * | `put` | five puts a second, each with a timeout of 5 s | the put's number |
 * | `busy`, `quiet` | watches the key of that name from revision 1 | the key's version |
 * | `lease` | grants a lease, and renews it | the lease ID |
 * | `lock` | waits for the lock `locks/ID`, with a lease that outlasts the cell | 1 |
 * | `observer` | observes the election `election` | the version of the leader's key |
 *
 * A put prints `sent NUMBER`, and later `ok NUMBER` or `error NUMBER TEXT`. A stream prints `error
 * TEXT` if the library may still recover, and `ended TEXT` if it has given up.
 */
export interface Library {
  readonly name: string;
  readonly title: string;
  /** The programs that `build` needs, for `requireTool`. */
  readonly tools: readonly string[];
  readonly build: readonly Command[];
  readonly run: Command;
  /** Default: all. */
  readonly streams?: readonly Stream[];
  readonly hasOneEndpoint?: boolean;
  /** Whether it picks a random endpoint for each call. */
  readonly isRandom?: boolean;
  /** For a library that cannot use etcd: the one whose results on etcd it must match. */
  readonly baseline?: string;
}

export const PROGRAMS: string = fileURLToPath(new URL("./programs/", import.meta.url));
const built = (name: string): string => cached("client-matrix", name);

const GO = {
  tools: ["go"],
  build: [["go", "build", "-C", "go", "-mod=readonly", "-o", built("go"), "."]],
} as const;
const NODE = { tools: [], build: [] } as const;
const CLASS_PATH = `--class-path=${built("java")}:${built("java")}/*`;

export const LIBRARIES: readonly Library[] = [
  { name: "clientv3", title: "Go: `clientv3` 3.7.4", ...GO, run: [built("go")] },
  {
    name: "require-leader",
    title: "Go: `clientv3` 3.7.4 with `WithRequireLeader`",
    ...GO,
    run: [built("go"), "-require-leader"],
  },
  {
    name: "jetcd",
    title: "Java: `jetcd` 0.8.7",
    tools: ["mvn", "javac"],
    build: [
      // The jars of an earlier version must not stay on the class path.
      ["rm", "-rf", built("java")],
      [
        "mvn",
        ...["--batch-mode", "--quiet", "--file=java/pom.xml", "dependency:copy-dependencies"],
        `-DoutputDirectory=${built("java")}`,
      ],
      ["javac", CLASS_PATH, "-d", built("java"), "java/Matrix.java"],
    ],
    // These flags save the CPU time that the nodes need.
    run: ["java", "-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC", CLASS_PATH, "Matrix"],
  },
  {
    name: "rust",
    title: "Rust: `etcd-client` 0.21.1",
    tools: ["cargo", "protoc"],
    build: [
      [
        "cargo",
        ...["build", "--quiet", "--locked", "--manifest-path=rust/Cargo.toml"],
        `--target-dir=${built("rust")}`,
      ],
    ],
    run: [`${built("rust")}/debug/matrix`],
    isRandom: true,
  },
  {
    name: "aetcd",
    title: "Python: `aetcd` 1.0.0",
    tools: ["python3"],
    build: [
      [
        "python3",
        ...["-m", "pip", "install", "--upgrade", "--only-binary=:all:"],
        ...["--requirement=python/requirements.txt", `--target=${built("python")}`],
      ],
    ],
    run: ["env", `PYTHONPATH=${built("python")}`, "python3", "python/matrix.py"],
    // It has no elections, and its lock has no queue.
    streams: ["busy", "quiet", "lease"],
    hasOneEndpoint: true,
  },
  {
    name: "gateway",
    title: "JSON gateway",
    ...NODE,
    run: [process.execPath, "node/gateway.mjs"],
    hasOneEndpoint: true,
  },
  {
    name: "sdk",
    title: "Holdfast SDK",
    ...NODE,
    run: [process.execPath, "node/sdk.mjs"],
    baseline: "clientv3",
  },
];

/**
 * Returns the libraries with these names, and their baselines.
 *
 * @throws Error for an unknown name.
 */
export function librariesNamed(names: readonly string[]): readonly Library[] {
  const known = LIBRARIES.map(({ name }) => name);
  const unknown = names.find((name) => !known.includes(name));
  if (unknown !== undefined) throw new Error(`${unknown} is not one of ${known.join(", ")}`);
  const baselines = LIBRARIES.filter(({ name }) => names.includes(name)).map((one) => one.baseline);
  return LIBRARIES.filter(({ name }) => names.includes(name) || baselines.includes(name));
}

/** Downloads the libraries, and builds their programs into the user's cache. */
export async function buildPrograms(libraries: readonly Library[]): Promise<void> {
  for (const [program, ...args] of new Set(libraries.flatMap(({ build }) => build)))
    await promisify(execFile)(program, args, { cwd: PROGRAMS });
}
