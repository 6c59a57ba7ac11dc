import { once } from "node:events";
import { create, createFileRegistry, fromBinary } from "@bufbuild/protobuf";
import { BinaryReader, BinaryWriter, WireType } from "@bufbuild/protobuf/wire";
import {
  type FileDescriptorProto,
  FileDescriptorProtoSchema,
  FileDescriptorSetSchema,
} from "@bufbuild/protobuf/wkt";
import { Client, credentials } from "@grpc/grpc-js";
import { CLIENT_DEFINITION } from "@holdfast/protocol";
import { assert, expect, onTestFinished, test } from "vitest";
import { workerCluster } from "../support/shared-cluster.ts";

/** The numbers of fields in the messages of reflection. */
const FILE_CONTAINING_SYMBOL = 4;
const FILE_DESCRIPTOR_RESPONSE = 4;
const FILE_DESCRIPTOR_PROTO = 1;

const SERVICES = Object.entries(CLIENT_DEFINITION).filter(([, { format }]) => !format);
const cluster = workerCluster({ nodes: 1 });

function valuesOf(message: Uint8Array, field: number): Uint8Array[] {
  const values: Uint8Array[] = [];
  for (const reader = new BinaryReader(message); reader.pos < reader.len;) {
    const [number, type] = reader.tag();
    if (number === field) values.push(reader.bytes());
    else reader.skip(type);
  }
  return values;
}

/** Returns a file after the imports that it declares. */
function withImports(
  file: FileDescriptorProto,
  served: FileDescriptorProto[],
): FileDescriptorProto[] {
  const imports = served.filter(({ name }) => file.dependency.includes(name));
  return [...new Set(imports.flatMap((one) => withImports(one, served))), file];
}

test.each(["v1", "v1alpha"])(
  "a strict reader resolves each service of reflection %s",
  async (version) => {
    const client = new Client(cluster().endpoints[0] ?? "", credentials.createInsecure());
    onTestFinished(() => client.close());
    const path = `/grpc.reflection.${version}.ServerReflection/ServerReflectionInfo`;
    const asIs = (bytes: Buffer): Buffer => bytes;
    const call = client.makeBidiStreamRequest(path, asIs, asIs).on("error", () => undefined);

    for (const [service, methods] of SERVICES) {
      const request = new BinaryWriter().tag(FILE_CONTAINING_SYMBOL, WireType.LengthDelimited);
      call.write(Buffer.from(request.string(service).finish()));
      const [response] = await once(call, "data");
      const [file, ...imports] = valuesOf(response, FILE_DESCRIPTOR_RESPONSE)
        .flatMap((files) => valuesOf(files, FILE_DESCRIPTOR_PROTO))
        .map((bytes) => fromBinary(FileDescriptorProtoSchema, bytes));
      assert(file !== undefined, `${service} has a file`);

      const set = create(FileDescriptorSetSchema, { file: withImports(file, imports) });
      const registry = createFileRegistry(set);

      const described = registry.getService(service)?.methods.map(({ name }) => name);
      expect(described).toEqual(Object.keys(methods));
    }
    call.end();
  },
);
