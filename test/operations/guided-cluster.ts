import { execFile } from "node:child_process";
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { AuthEndpoint, type Holdfast, NodeAccess } from "@holdfast/client";
import {
  type Cluster,
  type ClusterOptions,
  eventually,
  type NodeOrId,
  startCluster,
} from "@holdfast/testkit";
import { expect, vi } from "vitest";
import { TrialCertificates } from "../security/trial-certificates.ts";
import { type CommandResult, holdfast } from "../support/run-command.ts";

const REPOSITORY = fileURLToPath(new URL("../../", import.meta.url));
const WITHIN_MS = 90_000;
const CALL = { timeoutMs: 30_000 };
const SEEDED_KEYS = 20;

const ROOT = { user: "root", password: "root-secret" };
/** A user of the first keyspace. She is bound to it, and has the role `root` there. */
const ALICE = { user: "alice", password: "alice-secret" };
/** The settings of the first keyspace. */
const SETTINGS = { quotaBytes: 2 ** 30, requestsPerSecond: 5000, users: [ALICE.user] };

export interface GuidedOptions extends ClusterOptions {
  /**
   * The named keyspaces. The first has its own users, a bound user and settings.
   *
   * @default ["shop", "blog"]
   */
  readonly keyspaces?: readonly string[];
}

export interface FollowOptions {
  /** Texts of the guide, and what the reader types in their place. They are replaced first. */
  readonly replace?: Readonly<Record<string, string>>;
  /** By the start of a command in the guide: what the test does in its place. */
  readonly instead?: Readonly<Record<string, (command: string) => Promise<unknown>>>;
  /** The positions of the section's `sh` blocks to run, from 0. Default: all. */
  readonly blocks?: readonly number[];
}

/**
 * Creates certificates, and returns a function that starts a {@link GuidedCluster}. Call it at the
 * top level of a test file. Only one such cluster may run at a time, because its credentials are in
 * the environment of this process.
 */
export async function guidedClusters(): Promise<
  (options?: GuidedOptions) => Promise<GuidedCluster>
> {
  const certificates = await TrialCertificates.create();
  const files = await certificates.issue("node");
  const peer = { ...files, trustedCaFile: certificates.caFile };
  const tls = { client: { ...files, clientCertAuth: false }, peer };
  return async ({ keyspaces = ["shop", "blog"], ...options } = {}) => {
    vi.stubEnv("HOLDFAST_CACERT", certificates.caFile);
    vi.stubEnv("CURL_CA_BUNDLE", certificates.caFile);
    const guided = new GuidedCluster(await startCluster({ tls, ...options }), keyspaces);
    try {
      await guided.fill();
      return guided;
    } catch (error) {
      await guided[Symbol.asyncDispose]();
      throw error;
    }
  };
}

/** A cluster with TLS, passwords and named keyspaces that hold data, on which guides run. */
export class GuidedCluster implements AsyncDisposable {
  readonly root: typeof ROOT = ROOT;
  readonly alice: typeof ALICE = ALICE;
  readonly settings: typeof SETTINGS = SETTINGS;
  readonly cluster: Cluster;
  /** The named keyspaces. */
  readonly keyspaces: readonly string[];

  constructor(cluster: Cluster, keyspaces: readonly string[]) {
    this.cluster = cluster;
    this.keyspaces = keyspaces;
  }

  /** Creates the keyspaces, their keys below `seed/`, and the users. */
  async fill(): Promise<void> {
    const [tenant] = this.keyspaces;
    {
      await using client = await this.cluster.connect();
      for (const name of this.keyspaces)
        await client.keyspaces.create(name, name === tenant ? SETTINGS : {});
      for (const name of ["default", ...this.keyspaces]) {
        const store = client.keyspace(name);
        await Promise.all(seededKeys().map((key) => store.put(key, name)));
      }
    }
    await this.#enableAuth("default", [ROOT]);
    vi.stubEnv("HOLDFAST_USER", ROOT.user).stubEnv("HOLDFAST_PASSWORD", ROOT.password);
    if (tenant !== undefined)
      await this.#enableAuth(tenant, [{ user: "root", password: "tenant-secret" }, ALICE]);
  }

  async #enableAuth(keyspace: string, users: readonly (typeof ROOT)[]): Promise<void> {
    using auth = new AuthEndpoint(this.cluster.node("n1").client, new NodeAccess({ keyspace }));
    for (const { user, password } of users) {
      await auth.addUser(user, password, CALL);
      await auth.grantRole(user, "root", CALL);
    }
    await auth.enable(CALL);
  }

  /** Connects as root, or as alice for the first keyspace. The caller closes the client. */
  connect(keyspace = "default"): Promise<Holdfast> {
    return this.cluster.connect({ keyspace, ...(keyspace === this.keyspaces[0] ? ALICE : ROOT) });
  }

  /** Expects that the keyspaces have the keys of {@link fill}, and accept a write. */
  async expectData(keyspaces: readonly string[] = ["default", ...this.keyspaces]): Promise<void> {
    for (const name of keyspaces) {
      await using store = await this.connect(name);
      const entries = await Promise.all(seededKeys().map((key) => store.get(key)));
      expect(entries.map((entry) => entry?.text())).toEqual(seededKeys().map(() => name));
      await store.put("checked", name);
    }
  }

  /** Runs `holdfast` as root, in the cluster's directory. */
  run(...args: readonly string[]): Promise<CommandResult> {
    return holdfast(args, { env: this.#variables, cwd: this.cluster.directory });
  }

  /** Like {@link run}, but expects success and returns the standard output. */
  async operate(...args: readonly string[]): Promise<string> {
    const { code, stdout, stderr } = await this.run(...args);
    expect(code, `holdfast ${args.join(" ")}\n${stdout}${stderr}`).toBe(0);
    return stdout;
  }

  /** Requests a path without a login, as a probe does. The status is 0 without a response. */
  async probe(
    node: NodeOrId,
    path = "/readyz",
  ): Promise<{ readonly status: number; readonly text: string }> {
    const text = await this.shell(
      `curl -sS -w '%{http_code}' 'https://${this.cluster.node(node).client}${path}'`,
    ).catch((failure) => `${failure}000`);
    return { status: Number(text.slice(-3)), text: text.slice(0, -3) };
  }

  async untilReady(node: NodeOrId): Promise<void> {
    const isReady = async (): Promise<boolean> => {
      const { status, text } = await this.probe(node);
      if (status !== 200) throw new Error(text);
      return true;
    };
    await eventually(isReady, {
      within: WITHIN_MS,
      what: `${this.cluster.node(node).id} is ready`,
    });
  }

  /**
   * Runs the `sh` blocks between a heading of `docs/guides/GUIDE` and the next heading, as root.
   * Returns their output, and rejects if a command fails.
   *
   * Each line gets a new shell, which repeats the earlier `export` lines. `10.0.0.N:2379` and
   * `:2380` stand for the ports of the node nN, `/etc/holdfast` and `/var/lib/holdfast` for the
   * cluster's directory, and `systemctl VERB holdfast@nN` controls the node's process.
   */
  async follow(guide: string, heading: string, options: FollowOptions = {}): Promise<string> {
    const exports: string[] = [];
    let output = "";
    for (const written of commandsOf(guide, heading, options.blocks)) {
      const command = this.#localize(written, options.replace ?? {});
      const own = Object.entries(options.instead ?? {}).find(([start]) =>
        written.startsWith(start),
      );
      if (own !== undefined) await own[1](command);
      else if (command.startsWith("export ")) exports.push(command);
      else if (command.startsWith("systemctl ")) await this.#systemctl(command);
      else output += await this.shell([...exports, command].join("\n"));
    }
    return output;
  }

  /** Runs a script as root, and returns its output. Rejects if it fails. */
  shell(script: string): Promise<string> {
    const env = { ...process.env, ...this.#variables };
    const options = { env, cwd: this.cluster.directory, timeout: WITHIN_MS };
    return new Promise((resolve, reject) => {
      execFile("sh", ["-ec", script], options, (failure, stdout, stderr) => {
        if (failure === null) resolve(stdout + stderr);
        else reject(new Error(`${script} has failed\n${stdout}${stderr}`));
      }).stdin?.end();
    });
  }

  /** Runs `work`, and meanwhile starts each running node again when it ends, as systemd does. */
  async supervised<Result>(work: () => Promise<Result>): Promise<Result> {
    const nodes = this.cluster.nodes.filter((node) => node.isRunning);
    const timer = setInterval(() => {
      for (const node of nodes) void node.start();
    }, 100);
    try {
      return await work();
    } finally {
      clearInterval(timer);
    }
  }

  async [Symbol.asyncDispose](): Promise<void> {
    await this.cluster.stop();
    vi.unstubAllEnvs();
  }

  get #variables(): Record<string, string> {
    return {
      HOLDFAST_ENDPOINTS: this.cluster.endpoints.join(","),
      PATH: `${join(REPOSITORY, "node_modules/.bin")}:${process.env["PATH"]}`,
    };
  }

  #localize(command: string, replace: Readonly<Record<string, string>>): string {
    return Object.entries(replace)
      .reduce((text, [shown, typed]) => text.replaceAll(shown, typed), command)
      .replace(/10\.0\.0\.(\d+):(2379|2380)/g, (_, number, port) => {
        const node = this.cluster.node(`n${number}`);
        return port === "2379" ? node.client : node.peer;
      })
      .replace(/\/(etc|var\/lib)\/holdfast/g, this.cluster.directory);
  }

  async #systemctl(command: string): Promise<void> {
    const verb = /^systemctl (start|stop|restart|reload|(?:en|dis)able --now) holdfast@/.exec(
      command,
    )?.[1];
    if (verb === undefined) throw new Error(`the test cannot run ${command}`);
    for (const [id] of command.matchAll(/(?<=holdfast@)\w+/g)) {
      const node = this.cluster.node(id);
      if (verb === "reload") node.signal("SIGHUP");
      if (/^(stop|restart|disable)/.test(verb) && node.isRunning) await node.stop();
      if (/^(start|restart|enable)/.test(verb)) await node.start();
    }
  }
}

function seededKeys(): readonly string[] {
  return Array.from({ length: SEEDED_KEYS }, (_, at) => `seed/${at}`);
}

/** Returns the commands in the `sh` blocks of a section, without comments. */
function commandsOf(guide: string, heading: string, chosen?: readonly number[]): string[] {
  const page = readFileSync(join(REPOSITORY, "docs/guides", guide), "utf8");
  const blocks: string[] = [];
  let section = "";
  for (const [, title, language, text = ""] of page.matchAll(
    /^#+ ([^\n]+)|```(\w*)\n(.*?)```/gms,
  )) {
    section = title ?? section;
    if (section === heading && language === "sh") blocks.push(text);
  }
  const commands = blocks
    .filter((_, at) => chosen?.includes(at) ?? true)
    .flatMap((block) => block.replace(/\\\n */g, "").split("\n"))
    .map((line) => line.replace(/(^| )#.*/, "").trim())
    .filter((line) => line !== "");
  if (commands.length === 0) throw new Error(`${guide} has no commands under "${heading}"`);
  return commands;
}
