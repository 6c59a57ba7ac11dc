import { spawn, spawnSync } from "node:child_process";
import { once } from "node:events";
import { mkdir, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { eventually } from "./eventually.ts";
import { freePorts } from "./free-ports.ts";
import { temporaryDirectory } from "./temporary-directory.ts";

const STARTS_WITHIN_MS = 60_000;
const USER = { accessKey: "test", secretKey: "test-secret" };

/** A server with the API of S3 and one bucket. */
export interface S3Server extends AsyncDisposable {
  /** `s3://BUCKET?endpoint=…` */
  target(prefix: string): string;
}

/** Whether SeaweedFS is installed. */
export function hasS3Server(): boolean {
  return spawnSync("weed", ["version"], { stdio: "ignore" }).status === 0;
}

/**
 * Starts SeaweedFS, and puts the credentials in the environment of this process.
 *
 * @param write writes an object to a target. The first object creates the bucket.
 */
export async function startS3Server(write: (target: string) => Promise<void>): Promise<S3Server> {
  const directory = await temporaryDirectory();
  const config = join(directory.path, "s3.json");
  const data = join(directory.path, "data");
  await mkdir(data);
  const identity = { name: "test", credentials: [USER], actions: ["Admin"] };
  await writeFile(config, JSON.stringify({ identities: [identity] }));
  const services = ["master", "volume", "filer", "s3"];
  const ports = await freePorts(2 * services.length);
  const portFlags = services.flatMap((service, at) => [
    `-${service}.port=${ports[2 * at]}`,
    `-${service}.port.grpc=${ports[2 * at + 1]}`,
  ]);
  const weed = spawn(
    "weed",
    [
      "server",
      "-s3",
      `-s3.config=${config}`,
      `-dir=${data}`,
      "-ip=127.0.0.1",
      "-ip.bind=127.0.0.1",
      "-master.volumeSizeLimitMB=64",
      "-volume.max=0",
      "-s3.port.iceberg=0",
      ...portFlags,
    ],
    { stdio: "ignore" },
  );
  const killed = () => void weed.kill("SIGKILL");
  process.once("exit", killed);
  const endpoint = `http://127.0.0.1:${ports[6]}`;
  process.env["AWS_ACCESS_KEY_ID"] = USER.accessKey;
  process.env["AWS_SECRET_ACCESS_KEY"] = USER.secretKey;
  const target = (prefix: string) => `s3://backups/${prefix}?endpoint=${endpoint}`;
  const hasStarted = () => write(target("")).then(() => true);
  const stop = async () => {
    process.removeListener("exit", killed);
    killed();
    await once(weed, "exit");
    await directory.remove();
  };
  try {
    await eventually(hasStarted, { within: STARTS_WITHIN_MS, what: "an object in SeaweedFS" });
  } catch (failure) {
    await stop();
    throw failure;
  }
  return { target, [Symbol.asyncDispose]: stop };
}
