import { type ChildProcess, spawn } from "node:child_process";
import { once } from "node:events";
import { etcdTool } from "../etcd-tools.ts";

const RUN_MS_MAX = 20_000;

/** The result of a command. `code` is `undefined` if the test stopped it. */
export interface EtcdctlRun {
  readonly code: number | undefined;
  readonly stdout: Buffer;
  readonly stderr: string;
}

export interface EtcdctlOptions {
  readonly args: readonly string[];
  readonly input?: string | undefined;
  /** For a command that does not end by itself: resolves when the test may stop it. */
  readonly enough?: ((printed: () => string) => Promise<void>) | undefined;
}

/** Runs etcdctl until it ends, or until `enough` resolves. */
export async function runEtcdctl({ args, input, enough }: EtcdctlOptions): Promise<EtcdctlRun> {
  const child = spawn(etcdTool("etcdctl"), [...args], {
    stdio: ["pipe", "pipe", "pipe"],
    timeout: RUN_MS_MAX,
  });
  const stdout: Buffer[] = [];
  let stderr = "";
  child.stdout.on("data", (bytes: Buffer) => stdout.push(bytes));
  child.stderr.setEncoding("utf8").on("data", (text: string) => {
    stderr += text;
  });
  child.stdin.on("error", () => undefined);
  // A command that must keep running may stop at the end of its input.
  if (enough === undefined) child.stdin.end(input ?? "");
  else child.stdin.write(input ?? "");
  const ended = once(child, "close");
  if (enough !== undefined) {
    await Promise.race([enough(() => Buffer.concat(stdout).toString()), ended]).finally(() =>
      interrupt(child),
    );
  }
  const [code] = await ended;
  const isOwnEnd = enough === undefined && typeof code === "number";
  return { code: isOwnEnd ? code : undefined, stdout: Buffer.concat(stdout), stderr };
}

function interrupt(child: ChildProcess): void {
  child.kill("SIGTERM");
}
