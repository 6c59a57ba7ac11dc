import { execFile } from "node:child_process";
import { writeFile } from "node:fs/promises";
import { join } from "node:path";
import { promisify } from "node:util";
import {
  createAuthority,
  type IssuedCertificate,
  issueCertificate,
} from "@holdfast/certificates/create";
import { eventually, Subprocess, temporaryDirectory } from "@holdfast/testkit";
import { expect, onTestFinished } from "vitest";
import { etcdTool } from "../../etcd/etcd-tools.ts";
import { masked } from "../../support/masked.ts";
import { COMMAND_PATH, type CommandResult, holdfast } from "../../support/run-command.ts";

export const ETCD_COMMAND_PATH: string = COMMAND_PATH.replace(/\.mjs$/, "-etcd.mjs");

/** A test that runs for both stores shows that it expects what etcd does. */
export const STORES = ["etcd", "holdfast-etcd"] as const;
type Store = (typeof STORES)[number];

const WITHIN_MS = 60_000;
const notAfter = new Date(Date.now() + 365 * 24 * 3_600_000);

/**
 * Runs members and etcdctl in a temporary directory, until the test ends. White space
 * separates arguments.
 */
export class EtcdMembers {
  readonly path: string;
  readonly #store: Store;
  #authority: IssuedCertificate | undefined;

  private constructor(path: string, store: Store) {
    this.#store = store;
    this.path = path;
  }

  static async open(store: Store = "holdfast-etcd"): Promise<EtcdMembers> {
    const directory = await temporaryDirectory();
    onTestFinished(async () => await directory[Symbol.asyncDispose]());
    return new EtcdMembers(directory.path, store);
  }

  start(
    flags: string,
    env: Readonly<Record<string, string>> = {},
    enter: readonly string[] = [],
  ): Subprocess {
    const program =
      this.#store === "etcd" ? [etcdTool("etcd")] : [process.execPath, ETCD_COMMAND_PATH];
    const member = new Subprocess({
      name: `${this.#store} ${words(flags).join(" ")}`,
      command: [...enter, ...program, ...words(flags)],
      cwd: this.path,
      env,
    });
    onTestFinished(() => member[Symbol.asyncDispose]());
    return member;
  }

  /** Resolves with the output, or rejects with the error. */
  async etcdctl(args: string, input = ""): Promise<string> {
    const patient = ["--dial-timeout=30s", "--command-timeout=30s", ...words(args)];
    const running = promisify(execFile)(etcdTool("etcdctl"), patient, { cwd: this.path });
    running.child.stdin?.on("error", () => undefined).end(input);
    return (await running).stdout;
  }

  /** Runs `holdfast-etcdutl`. */
  etcdutl(args: string): Promise<CommandResult> {
    const program = COMMAND_PATH.replace(/\.mjs$/, "-etcdutl.mjs");
    return holdfast(words(args), { program, cwd: this.path });
  }

  /** The CA in `ca.crt`. */
  async authority(): Promise<IssuedCertificate> {
    this.#authority ??= await this.#save("ca", await createAuthority({ name: "ca", notAfter }));
    return this.#authority;
  }

  /** Writes `NAME.crt` and `NAME.key`. */
  async issue(name: string, hosts = ["127.0.0.1"]): Promise<IssuedCertificate> {
    return this.#save(
      name,
      await issueCertificate(await this.authority(), { name, hosts, notAfter }),
    );
  }

  async #save(name: string, issued: IssuedCertificate): Promise<IssuedCertificate> {
    await writeFile(join(this.path, `${name}.crt`), issued.certificate);
    await writeFile(join(this.path, `${name}.key`), issued.key);
    return issued;
  }
}

/** Waits for a line of the member's log, and returns it. */
export function logged(member: Subprocess, text: string | RegExp): Promise<string> {
  const find = (): string => {
    const line = member.stderr
      .split("\n")
      .slice(0, -1)
      .find((one) => (typeof text === "string" ? one.includes(text) : text.test(one)));
    if (line === undefined) throw new Error(member.stderr);
    return line;
  };
  return eventually(find, { within: WITHIN_MS, what: `"${text}" in the log` });
}

/** Waits until the member is ready, and returns its client addresses. */
export async function ready(member: Subprocess): Promise<readonly string[]> {
  // The line of etcd has no code.
  return JSON.parse(await logged(member, /"node-ready"|ready to serve client requests/)).addresses;
}

/** Expects the member to exit with this status and one line outside its log. Returns it, masked. */
export async function failureOf(member: Subprocess, status = 1): Promise<string> {
  expect(await member.exited).toBe(status);
  const lines = member.stderr.split("\n").filter((line) => /^[^{]/.test(line));
  expect(lines).toHaveLength(1);
  return masked(lines.join(), /\b\d{2,}\b(?!\.)|(?<=\().*--name.*(?=\))/g);
}

/** The flags with which a member listens on the URLs that it advertises. */
export function urlFlags(client: string, peer = "http://127.0.0.1:0"): string {
  return `--listen-client-urls ${client} --advertise-client-urls ${client}
    --listen-peer-urls ${peer} --initial-advertise-peer-urls ${peer}`;
}

function words(text: string): readonly string[] {
  return text.match(/\S+/g) ?? [];
}
