import type { DescFile, FileRegistry } from "@bufbuild/protobuf";
import { BinaryReader, BinaryWriter, WireType } from "@bufbuild/protobuf/wire";
import { status } from "@grpc/grpc-js";
import type { PackageDefinition } from "@grpc/proto-loader";
import { descriptorsOf, registryOf } from "./json/json-messages.ts";

/**
 * The numbers of the fields of `ServerReflectionRequest` and `ServerReflectionResponse`, in v1 and
 * v1alpha.
 */
const REQUEST = { host: 1, file: 3, symbol: 4, extension: 5, extensionNumbers: 6, services: 7 };
const RESPONSE = { host: 1, request: 2, files: 4, extensionNumbers: 5, services: 6, error: 7 };
/** The field with the name of a file, a service or a type, and the only field of each list. */
const FIRST = 1;
const ERROR_TEXT = 2;

/**
 * Answers the requests of gRPC's server reflection with the compiled descriptors.
 * `@grpc/reflection` does the same, but it holds the event loop for more than 100 ms while it
 * loads, and encodes the descriptors again for each response.
 */
export class Reflection {
  readonly #registry: FileRegistry;
  /** The descriptor of each file by its name, as a field of a response. */
  readonly #files = new Map<string, Uint8Array>();

  constructor(definition: PackageDefinition) {
    this.#registry = registryOf(definition);
    for (const bytes of descriptorsOf(definition)) {
      this.#files.set(textsOf(bytes).get(FIRST) ?? "", field(FIRST, bytes));
    }
  }

  /**
   * Returns the encoded response to an encoded request. @throws Error if the request is malformed
   */
  answer(request: Uint8Array): Buffer {
    const texts = textsOf(request);
    const host = Buffer.from(texts.get(REQUEST.host) ?? "");
    return Buffer.concat([
      field(RESPONSE.host, host),
      field(RESPONSE.request, request),
      this.#result(texts),
    ]);
  }

  #result(texts: ReadonlyMap<number, string>): Uint8Array {
    const [kind, name = ""] =
      [...texts].findLast(([number]) => number >= REQUEST.file && number <= REQUEST.services) ?? [];
    switch (kind) {
      case REQUEST.file:
        return this.#describe(this.#registry.getFile(name));
      case REQUEST.symbol:
        return this.#describe(this.#fileOf(name));
      // The protocol has no extensions.
      case REQUEST.extension:
        return notFound();
      case REQUEST.extensionNumbers:
        if (this.#registry.getMessage(name) === undefined) return notFound();
        return field(RESPONSE.extensionNumbers, field(FIRST, Buffer.from(name)));
      case REQUEST.services: {
        const services = [...this.#registry.files].flatMap((file) => file.services);
        return field(
          RESPONSE.services,
          ...services.map(({ typeName }) => field(FIRST, field(FIRST, Buffer.from(typeName)))),
        );
      }
      default:
        return error(status.UNIMPLEMENTED, "unsupported reflection request");
    }
  }

  /** Finds a service or a type, or one of their members. */
  #fileOf(symbol: string): DescFile | undefined {
    const dot = symbol.lastIndexOf(".");
    const owner = this.#registry.get(symbol.slice(0, dot));
    const members: { readonly name: string }[] = [];
    if (owner?.kind === "service") members.push(...owner.methods);
    if (owner?.kind === "enum") members.push(...owner.values);
    if (owner?.kind === "message") {
      const { field: fields, oneofDecl, nestedType, enumType } = owner.proto;
      members.push(
        ...fields,
        ...oneofDecl,
        ...nestedType,
        ...enumType.flatMap(({ value }) => value),
      );
    }
    const isMember = members.some(({ name }) => name === symbol.slice(dot + 1));
    return (isMember ? owner : this.#registry.get(symbol))?.file;
  }

  /** The file, and then everything that it imports. */
  #describe(file: DescFile | undefined): Uint8Array {
    if (file === undefined) return notFound();
    const files = new Set([file]);
    for (const { dependencies } of files) for (const imported of dependencies) files.add(imported);
    return field(
      RESPONSE.files,
      ...[...files].flatMap(({ proto }) => this.#files.get(proto.name) ?? []),
    );
  }
}

/** Returns those fields of a message that have a length, as text, by their numbers. */
function textsOf(message: Uint8Array): ReadonlyMap<number, string> {
  const texts = new Map<number, string>();
  for (const reader = new BinaryReader(message); reader.pos < reader.len;) {
    const [number, type] = reader.tag();
    if (type === WireType.LengthDelimited)
      texts.set(number, Buffer.from(reader.bytes()).toString());
    else reader.skip(type, number);
  }
  return texts;
}

function field(number: number, ...parts: readonly Uint8Array[]): Uint8Array {
  const bytes = parts.reduce((sum, { length }) => sum + length, 0);
  return Buffer.concat([
    new BinaryWriter().tag(number, WireType.LengthDelimited).uint32(bytes).finish(),
    ...parts,
  ]);
}

function notFound(): Uint8Array {
  return error(status.NOT_FOUND, "file, symbol or extension not found");
}

function error(code: status, text: string): Uint8Array {
  const head = new BinaryWriter().tag(FIRST, WireType.Varint).int32(code).finish();
  return field(RESPONSE.error, head, field(ERROR_TEXT, Buffer.from(text)));
}
