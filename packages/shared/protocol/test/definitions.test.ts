import { fileURLToPath } from "node:url";
import type { MethodDefinition } from "@grpc/grpc-js";
import { loadSync, type PackageDefinition } from "@grpc/proto-loader";
import { expect, test } from "vitest";
import { CLIENT_DEFINITION, PEER_DEFINITION } from "../src/index.ts";

const EMPTY = Buffer.alloc(0);
const OPTIONS = { keepCase: true, longs: String, enums: String, defaults: true, oneofs: true };

/** Lists all methods, with the request and the response that each decodes from an empty buffer. */
function described(definition: PackageDefinition): object {
  const services = Object.entries(definition).filter(([, entry]) => !("format" in entry));
  return services.flatMap(([, service]) =>
    Object.entries(service as Record<string, MethodDefinition<object, object>>).map(
      ([name, { path, requestStream, responseStream, originalName, ...code }]) => ({
        ...{ name, path, requestStream, responseStream, originalName },
        request: code.requestDeserialize(EMPTY),
        response: code.responseDeserialize(EMPTY),
      }),
    ),
  );
}

const FILES = [
  ["etcd/rpc.proto", CLIENT_DEFINITION],
  ["etcd/v3lock.proto", CLIENT_DEFINITION],
  ["etcd/v3election.proto", CLIENT_DEFINITION],
  ["holdfast/v1/admin.proto", CLIENT_DEFINITION],
  ["holdfast/v1/keyspaces.proto", CLIENT_DEFINITION],
  ["holdfast/v1/kv.proto", CLIENT_DEFINITION],
  ["holdfast/v1/queue.proto", CLIENT_DEFINITION],
  ["holdfast/v1/session.proto", CLIENT_DEFINITION],
  ["holdfast/v1/peer.proto", PEER_DEFINITION],
] as const;

function load(file: string): PackageDefinition {
  const includeDirs = [fileURLToPath(new URL("../../../../proto/", import.meta.url))];
  return loadSync(file, { ...OPTIONS, includeDirs });
}

test.each(FILES)(
  "the generated methods of %s are those that @grpc/proto-loader makes",
  (file, generated) => {
    expect(described(generated)).toEqual(expect.arrayContaining(described(load(file)) as object[]));
  },
);

interface Field {
  readonly name: string;
  readonly number: number;
  readonly label: string;
  readonly type: string;
  readonly typeName: string;
}

interface MessageType {
  readonly type: { readonly name: string; readonly field: readonly Field[] };
}

type Method = MethodDefinition<object, object> & { readonly responseType: MessageType };

const VALUES: Readonly<Record<string, unknown>> = {
  TYPE_BYTES: Buffer.from("bytes"),
  TYPE_STRING: "täxt",
  TYPE_BOOL: true,
  TYPE_INT64: "-9007199254740993",
  TYPE_UINT64: 9_007_199_254_740_991,
};

/**
 * Makes a message with a value in each field. Messages inside it are at most `depth` levels deep.
 */
function sampleOf(type: string, definition: PackageDefinition, depth: number): object {
  const scope = type.slice(0, type.lastIndexOf("."));
  const { field } = (definition[type] as unknown as MessageType).type;
  const members = field.map((one) => {
    const inside = [`${type}.${one.typeName}`, `${scope}.${one.typeName}`, one.typeName].find(
      (name) => name in definition,
    );
    let value: unknown = VALUES[one.type] ?? 1;
    if (one.type === "TYPE_MESSAGE" && inside !== undefined) {
      value = depth === 0 ? undefined : sampleOf(inside, definition, depth - 1);
    }
    const isList = one.label === "LABEL_REPEATED" && value !== undefined;
    return [one.name, isList ? [value, value] : value];
  });
  return Object.fromEntries(members);
}

test.each(FILES)(
  "the generated code for %s writes the same bytes as @grpc/proto-loader's",
  (file, generated) => {
    const loaded = load(file);
    let messages = 0;
    for (const [name, service] of Object.entries(loaded)) {
      if ("format" in service) continue;
      const methods = service as unknown as Record<string, Method>;
      for (const [method, { responseSerialize, responseType }] of Object.entries(methods)) {
        const full = Object.keys(loaded).find((one) =>
          one.endsWith(`.${responseType.type.name}`),
        ) as string;
        const sample = sampleOf(full, loaded, 3);
        const own = (generated[name] as unknown as typeof methods)[method];
        expect(own?.responseSerialize(sample)).toEqual(responseSerialize(sample));
        messages += responseSerialize(sample).length > 0 ? 1 : 0;
      }
    }
    expect(messages).toBeGreaterThan(0);
  },
);

test("the methods and fields of the services for SDKs and operators never change", async () => {
  const files = ["admin", "keyspaces", "session", "kv"].map((name) =>
    load(`holdfast/v1/${name}.proto`),
  );
  const lines = files
    .flatMap((file) => Object.entries(file))
    .flatMap(([name, entry]) => {
      if (!("format" in entry)) return Object.values(entry).map(({ path }) => `${path}\n`);
      const { field = [] } = (entry as unknown as MessageType).type;
      return field.map(
        (one) => `${name} ${one.number} ${one.name} ${one.label} ${one.typeName || one.type}\n`,
      );
    });

  await expect(lines.join("")).toMatchFileSnapshot("golden/services-1.txt");
});
