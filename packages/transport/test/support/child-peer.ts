import { type ChildProcess, fork } from "node:child_process";
import { fileURLToPath } from "node:url";
import { onTestFinished } from "vitest";
import type { PeerIdentity } from "../../src/interface/peer-network.ts";
import { until } from "./real-time.ts";

const SCRIPT = fileURLToPath(new URL("./peer-process.mjs", import.meta.url));

/** An event of a child process. */
interface ChildReport {
  readonly kind: "listening" | "connected" | "disconnected" | "gone" | "received";
  readonly port?: number;
  readonly peer?: number;
}

/** A peer network in a child process. */
export interface ChildPeer {
  readonly process: ChildProcess;
  readonly port: number;
  readonly reports: readonly ChildReport[];
  introduce(identity: PeerIdentity): void;
}

/** Starts a child process that listens on a port, 0 for any. It is killed when the test ends. */
export async function startChildPeer(identity: PeerIdentity, port: number): Promise<ChildPeer> {
  const child = fork(SCRIPT, [JSON.stringify(identity), String(port)], { execArgv: [] });
  onTestFinished(() => {
    child.kill("SIGKILL");
  });
  const reports: ChildReport[] = [];
  child.on("message", (report: ChildReport) => reports.push(report));
  await until(() => reports.length > 0 || child.exitCode !== null, "the child starts", 15_000);
  if (reports.length === 0) throw new Error("the child process did not start");
  return {
    process: child,
    port: reports[0]?.port ?? 0,
    reports,
    introduce: (as) => child.send({ kind: "introduce", identity: as }),
  };
}
