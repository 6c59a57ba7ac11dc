import { execFile } from "node:child_process";
import { fileURLToPath } from "node:url";
import { promisify } from "node:util";
import { cached } from "../support/cache.ts";
import type { GrpcResponse } from "../support/grpc-call.ts";
import { requireTool, type SkippableTest } from "../support/require-tool.ts";

type Command = readonly [string, ...string[]];

/**
 * A program that makes gRPC calls with the library of another language, all on one connection. Its
 * arguments are `host:port` and, for TLS, the file of the CA. Each line of its input has the path
 * of a method and the requests in hexadecimal. For each line it prints the number of the status,
 * and the responses in hexadecimal.
 */
export interface GrpcProgram {
  readonly library: string;
  /** Downloads the library. */
  readonly download: Command;
  readonly run: Command;
}

const SOURCES = fileURLToPath(new URL("./programs/", import.meta.url));
const CARGO_PROJECT = ["--quiet", "--locked", "--manifest-path=rust/Cargo.toml"];
const OUTPUT_BYTES_MAX = 64 * 1024 * 1024;

export const GRPC_PROGRAMS: readonly GrpcProgram[] = [
  {
    library: "Python's grpcio",
    download: [
      "python3",
      ...["-m", "pip", "install", "--upgrade", "--only-binary=:all:"],
      ...["--requirement=python/requirements.txt", `--target=${cached("python")}`],
    ],
    run: ["env", `PYTHONPATH=${cached("python")}`, "python3", "python/call.py"],
  },
  {
    library: "grpc-java with Netty",
    download: [
      "mvn",
      ...["--batch-mode", "--quiet", "--file=java/pom.xml", "dependency:copy-dependencies"],
      `-DoutputDirectory=${cached("java")}`,
    ],
    run: ["java", `--class-path=${cached("java")}/*`, "java/Call.java"],
  },
  {
    library: "Rust's tonic",
    download: ["cargo", "fetch", ...CARGO_PROJECT],
    run: ["cargo", "run", ...CARGO_PROJECT, `--target-dir=${cached("rust")}`, "--"],
  },
];

/** Skips the test if the language is not installed, or if the download fails. */
export async function download({ download }: GrpcProgram, test: SkippableTest): Promise<void> {
  requireTool(download[0], test);
  await outputOf(download).catch((failure: Error) =>
    test.skip(`needs a download: ${failure.message}`),
  );
}

export interface GrpcRequests {
  readonly path: string;
  readonly messages: readonly Buffer[];
}

/** Makes one call after the other. `target` has the program's arguments. */
export async function callWith(
  { run }: GrpcProgram,
  target: readonly string[],
  calls: readonly GrpcRequests[],
): Promise<GrpcResponse[]> {
  const lines = calls.map(({ path, messages }) =>
    [path, ...messages.map((message) => message.toString("hex"))].join(" "),
  );
  const output = await outputOf([...run, ...target], `${lines.join("\n")}\n`);
  return output
    .trimEnd()
    .split("\n")
    .map((line) => {
      const [status, ...messages] = line.split(" ");
      return { status: Number(status), messages: messages.map((hex) => Buffer.from(hex, "hex")) };
    });
}

async function outputOf([program, ...args]: Command, input = ""): Promise<string> {
  const running = promisify(execFile)(program, args, { cwd: SOURCES, maxBuffer: OUTPUT_BYTES_MAX });
  // The program may have ended without reading its input.
  running.child.stdin?.on("error", () => undefined).end(input);
  return (await running).stdout;
}
