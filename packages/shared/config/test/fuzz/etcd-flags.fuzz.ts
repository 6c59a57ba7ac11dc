import { deepStrictEqual, ok } from "node:assert";
import { below, endpointsOf, parseEndpoint, type Random, urlOf } from "@holdfast/base";
import { type FuzzTarget, mutateBytes, pick } from "@holdfast/base/fuzz";
import { ConfigError } from "../../src/config-error.ts";
import type { FlagType } from "../../src/etcd/flag-table.ts";
import { ETCD_FLAGS, FlagError, ParsedFlags, translateFlags } from "../../src/etcd/index.ts";

const URLS = [
  "http://localhost:1",
  "https://[::1]:2",
  "https://0.0.0.0:0",
  "unix://a:1",
  "unixs:/a",
];
const VALUES: Readonly<Record<FlagType, readonly string[]>> = {
  text: ["a", "1", "existing", "revision", "TLS1.3", ""],
  list: ["a,b", ",", "default=http://localhost:2380,b=unix://b", "jwt,ttl=1s", "*"],
  urls: [...URLS, URLS.join(), ","],
  integer: ["0", "-1", "1000", "18446744073709551615"],
  duration: ["0", "1ns", "1h30m", "999999999h"],
  boolean: ["true", "0"],
};

export const ETCD_FLAG_TARGETS: readonly FuzzTarget[] = [
  {
    name: "etcd-flags",
    inputCount: 200,
    make: (random) => settings(random, (name, value) => `--${name}=${value}`),
    check: (input) => translate(() => ParsedFlags.ofArguments(textOf(input).split("\n"))),
  },
  {
    name: "etcd-config-file",
    inputCount: 200,
    make: (random) =>
      settings(random, (name, value) =>
        name.startsWith("peer-")
          ? `peer-transport-security: { ${name.slice(5)}: ${value} }`
          : `${name}: ${value}`,
      ),
    check: (input) => translate(() => ParsedFlags.ofFile(textOf(input), "etcd.yml")),
  },
  {
    name: "endpoint",
    inputCount: 1_000,
    make: (random) => mutateBytes(random, [Buffer.from(pick(random, URLS))]),
    check: (input) => {
      const endpoint = parseEndpoint(textOf(input));
      if (endpoint)
        deepStrictEqual(endpointsOf(urlOf(endpoint, true)), [{ ...endpoint, tls: true }]);
    },
  },
];

function settings(random: Random, line: (name: string, value: string) => string): Uint8Array {
  const mapped = ETCD_FLAGS.filter(({ use }) => use === "mapped");
  const lines = Array.from({ length: 1 + below(random, 5) }, () => {
    const { name, type } = pick(random, below(random, 4) === 0 ? ETCD_FLAGS : mapped);
    return line(name, pick(random, VALUES[type]));
  });
  const valid = Buffer.from(lines.join("\n"));
  return below(random, 2) === 0 ? valid : mutateBytes(random, [valid]);
}

/**
 * Settings are rejected, or give a node that listens for peers with TLS exactly if its URLs say so.
 */
function translate(read: () => ParsedFlags): void {
  try {
    const flags = read();
    const { config, node } = translateFlags(flags, {
      isMember: false,
      host: "10.0.0.1",
      hasIpv6: true,
    });
    for (const list of [node.client, node.peer, node.listen.client, node.listen.peer]) {
      ok(list.split(",").every(parseEndpoint));
    }
    for (const { tls } of endpointsOf(flags.text("listen-peer-urls"))) {
      deepStrictEqual(config.tls.peer !== undefined, tls);
    }
  } catch (error) {
    if (!(error instanceof FlagError || error instanceof ConfigError)) throw error;
  }
}

function textOf(input: Uint8Array): string {
  return Buffer.from(input).toString();
}
