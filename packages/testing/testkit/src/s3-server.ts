import { execFile, spawnSync } from "node:child_process";
import { mkdir, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { promisify } from "node:util";
import { eventually } from "./eventually.ts";
import { freePorts } from "./free-ports.ts";
import { STARTS_WITHIN_MS, Subprocess } from "./subprocess.ts";
import { temporaryDirectory } from "./temporary-directory.ts";

/** Garage accepts only keys of this form. */
const USER = { accessKey: `GK${"0".repeat(24)}`, secretKey: "1".repeat(64) };

/** The commands of SeaweedFS, Garage, rclone and MinIO. */
type S3Program = "weed" | "garage" | "rclone" | "minio";

/** An S3-compatible server with one bucket. */
export interface S3Server extends AsyncDisposable {
  /** `http://HOST:PORT` */
  readonly url: string;
  /** `ACCESS_KEY:SECRET_KEY` of the administrator. */
  readonly user: string;
  /** `s3://BUCKET?endpoint=…` */
  target(prefix: string): string;
}

interface Prepared {
  readonly args: readonly string[];
  readonly env?: Readonly<Record<string, string>>;
  readonly port: number | undefined;
  /** Creates the user and the bucket while the server runs. */
  readonly setUp?: () => Promise<void>;
}

/** Whether the server is installed. */
export function hasS3Server(program: S3Program = "weed"): boolean {
  const version = program === "weed" ? "version" : "--version";
  return spawnSync(program, [version], { stdio: "ignore" }).status === 0;
}

/**
 * Starts a server, and puts the credentials in the environment of this process.
 *
 * @param write writes an object to a target. In SeaweedFS, the first object creates the bucket.
 */
export async function startS3Server(
  write: (target: string) => Promise<void>,
  program: S3Program = "weed",
): Promise<S3Server> {
  const directory = await temporaryDirectory();
  const { args, env, port, setUp } = await { weed, garage, rclone, minio }[program](directory.path);
  const logPath = join(directory.path, "server.log");
  const server = new Subprocess({ name: program, command: [program, ...args], env, logPath });
  process.env["AWS_ACCESS_KEY_ID"] = USER.accessKey;
  process.env["AWS_SECRET_ACCESS_KEY"] = USER.secretKey;
  const url = `http://127.0.0.1:${port}`;
  const target = (prefix: string) => `s3://backups/${prefix}?endpoint=${url}`;
  const hasStarted = () => write(target("")).then(() => true);
  const stop = async () => {
    await server.kill();
    await directory.remove();
  };
  try {
    await setUp?.();
    await eventually(hasStarted, { within: STARTS_WITHIN_MS, what: `an object in ${program}` });
  } catch (error) {
    await stop();
    throw error;
  }
  return { url, user: `${USER.accessKey}:${USER.secretKey}`, target, [Symbol.asyncDispose]: stop };
}

async function weed(directory: string): Promise<Prepared> {
  const config = join(directory, "s3.json");
  const data = join(directory, "data");
  await mkdir(data);
  const identity = { name: "test", credentials: [USER], actions: ["Admin"] };
  await writeFile(config, JSON.stringify({ identities: [identity] }));
  const services = ["master", "volume", "filer", "s3"];
  const ports = await freePorts(2 * services.length);
  const portFlags = services.flatMap((service, at) => [
    `-${service}.port=${ports[2 * at]}`,
    `-${service}.port.grpc=${ports[2 * at + 1]}`,
  ]);
  const args = [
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
  ];
  return { args, port: ports[6] };
}

async function garage(directory: string): Promise<Prepared> {
  const [port, rpc] = await freePorts(2);
  const config = join(directory, "garage.toml");
  const settings = `metadata_dir = "${directory}/meta"
    data_dir = "${directory}/data"
    replication_factor = 1
    rpc_bind_addr = "127.0.0.1:${rpc}"
    rpc_public_addr = "127.0.0.1:${rpc}"
    rpc_secret = "${USER.secretKey}"
    s3_api = { s3_region = "us-east-1", api_bind_addr = "127.0.0.1:${port}" }`;
  await writeFile(config, settings);
  const run = (line: string) => promisify(execFile)("garage", ["-c", config, ...line.split(" ")]);
  const setUp = async (): Promise<void> => {
    await eventually(() => run("status"), { within: STARTS_WITHIN_MS, what: "Garage's status" });
    const { stdout: id } = await run("node id --quiet");
    await run(`layout assign --zone a --capacity 1G ${id.slice(0, 16)}`);
    await run("layout apply --version 1");
    await run(`key import --yes ${USER.accessKey} ${USER.secretKey}`);
    await run("bucket create backups");
    await run(`bucket allow --read --write backups --key ${USER.accessKey}`);
  };
  return { args: ["-c", config, "server"], port, setUp };
}

async function rclone(directory: string): Promise<Prepared> {
  const [port] = await freePorts(1);
  await mkdir(join(directory, "backups"));
  const user = `--auth-key=${USER.accessKey},${USER.secretKey}`;
  return { args: ["serve", "s3", directory, `--addr=127.0.0.1:${port}`, user], port };
}

/** MinIO also has temporary credentials, IAM policies, and a KMS with the key `backups`. */
async function minio(directory: string): Promise<Prepared> {
  const [port] = await freePorts(1);
  const data = join(directory, "data");
  await mkdir(join(data, "backups"), { recursive: true });
  const env = {
    MINIO_ROOT_USER: USER.accessKey,
    MINIO_ROOT_PASSWORD: USER.secretKey,
    MINIO_KMS_SECRET_KEY: `backups:${Buffer.alloc(32, 1).toString("base64")}`,
    MINIO_BROWSER: "off",
    MINIO_UPDATE: "off",
  };
  return {
    args: ["server", data, `--address=127.0.0.1:${port}`, `--certs-dir=${directory}/certs`],
    env,
    port,
  };
}
