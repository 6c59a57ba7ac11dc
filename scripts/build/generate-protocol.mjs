// Generates the TypeScript types and the code of the messages in proto/, in
// packages/shared/protocol/src/generated.
import { execFileSync } from "node:child_process";
import { globSync, readdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { fromBinary, toBinary } from "@bufbuild/protobuf";
import { FileDescriptorProtoSchema, FileDescriptorSetSchema } from "@bufbuild/protobuf/wkt";
import { loadSync } from "@grpc/proto-loader";
import protobuf from "protobufjs";
import { dependencyDirectory, root, withSlashes } from "../source-files.mjs";

const protocol = join(root, "packages/shared/protocol");
const generated = join(protocol, "src/generated");
const protos = readdirSync(join(root, "proto"), { recursive: true })
  .map(withSlashes)
  .filter((path) => path.endsWith(".proto"));

rmSync(generated, { recursive: true, force: true });
// The links in node_modules/.bin are shell scripts, which Windows cannot run.
execFileSync(
  process.execPath,
  [
    join(
      dependencyDirectory("@grpc/proto-loader", "shared/protocol"),
      "build/bin/proto-loader-gen-types.js",
    ),
    "--keepCase",
    "--longs=String",
    "--enums=String",
    "--defaults",
    "--oneofs",
    "--includeComments",
    "--grpcLib=@grpc/grpc-js",
    "--importFileExtension=.ts",
    "--includeDirs=proto",
    `--outDir=${generated}`,
    ...protos,
  ],
  { cwd: root, stdio: ["ignore", "ignore", "inherit"] },
);
// Some of these files have unused imports, which the compiler would report.
for (const path of globSync("**/*.ts", { cwd: generated }).map((name) => join(generated, name))) {
  writeFileSync(path, `// @ts-nocheck\n${readFileSync(path, "utf8")}`);
}

// At each start, `@grpc/proto-loader` would take some 100 ms of CPU time to parse the files and
// compile functions.
const messages = new protobuf.Root();
messages.resolvePath = (_, path) => join(root, "proto", path);
messages.loadSync(protos, { keepCase: true }).resolveAll();

const PEER_FILE = "holdfast/v1/peer.proto";
writeFileSync(
  join(generated, "definitions.ts"),
  `// @ts-nocheck
import type { PackageDefinition } from "@grpc/proto-loader";
import protobuf from "protobufjs/minimal.js";
import { methodDefinition } from "../method-definition.ts";

const { Reader, Writer, util } = protobuf;
${messages.nestedArray.flatMap(typesIn).map(typeCode).join("\n")}
${definitionCode(
  "CLIENT_DEFINITION",
  protos.filter((path) => path !== PEER_FILE),
)}
${definitionCode("PEER_DEFINITION", [PEER_FILE])}
`,
);

/** Lists a type and those inside it. */
function typesIn(one) {
  const inside = (one.nestedArray ?? []).flatMap(typesIn);
  return one instanceof protobuf.Type || one instanceof protobuf.Enum ? [one, ...inside] : inside;
}

function nameOf({ fullName }) {
  return fullName.slice(1).replaceAll(".", "_");
}

/** Whether a message, or one inside it, has an enum. */
function hasEnum(type, above = []) {
  if (type instanceof protobuf.Enum) return true;
  if (above.includes(type)) return false;
  const inside = type.fieldsArray.map(({ resolvedType }) => resolvedType).filter(Boolean);
  return inside.some((one) => hasEnum(one, [...above, type]));
}

/**
 * The functions that protobufjs would compile when a message is first used. They refer to other
 * types as `types[index]`.
 */
function typeCode(type) {
  if (type instanceof protobuf.Enum) {
    const values = JSON.stringify({ ...type.values, ...type.valuesById });
    return `const ${nameOf(type)} = { values: ${values} };`;
  }
  const functions = {
    ctor: protobuf.Type.generateConstructor(type),
    encode: protobuf.encoder(type),
    decode: protobuf.decoder(type),
    // The encoder takes plain objects too, except for the names of enum values.
    fromObject: hasEnum(type) ? protobuf.converter.fromObject(type) : (message) => message,
    toObject: protobuf.converter.toObject(type),
  };
  const members = Object.entries(functions).map(([name, code]) => {
    const source = code.toString().replace(/\btypes\[(\d+)\]/g, (_, index) => {
      return nameOf(type.fieldsArray[index].resolvedType);
    });
    return `  ${name}: ${source},\n`;
  });
  return `const ${nameOf(type)} = {\n${members.join("")}};`;
}

/**
 * The definition that `@grpc/proto-loader` makes of the files, without the parts that nothing
 * reads.
 */
function definitionCode(name, files) {
  const entries = Object.entries(
    loadSync(files, { keepCase: true, includeDirs: [join(root, "proto")] }),
  );
  const encoded = compile(files).map((bytes) => Buffer.from(bytes).toString("base64"));
  const members = entries.map(([path, { format, type, ...methods }]) => {
    if (format === undefined) return `  "${path}": {${methodsCode(path, methods)}},\n`;
    const field = type.field?.map(({ name, number, label, type, typeName }) => {
      return { name, number, label, type, typeName };
    });
    const known = JSON.stringify({ format, type: { name: type.name, field } });
    return `  "${path}": { ...${known}, fileDescriptorProtos: ${name}_FILES },\n`;
  });
  return `
const ${name}_FILES = ${JSON.stringify(encoded)}.map((text) => Buffer.from(text, "base64"));
export const ${name}: PackageDefinition = {\n${members.join("")}};`;
}

/**
 * Returns the encoded descriptors of the files, each after its imports. Reflection and the JSON
 * gateway use them.
 *
 * Strict readers such as grpcurl reject the descriptors of `@grpc/proto-loader`: they list no
 * imports, and their map entries have invalid names.
 */
function compile(files) {
  const flags = ["--as-file-descriptor-set", "--exclude-source-info", "--output=-"];
  const compiled = execFileSync(
    process.execPath,
    [
      join(dependencyDirectory("@bufbuild/buf"), "bin/buf"),
      "build",
      ...flags,
      ...files.map((path) => `--path=${path}`),
    ],
    {
      cwd: join(root, "proto"),
      // The default is in the home directory, which may be read-only.
      env: { ...process.env, BUF_CACHE_DIR: join(root, "node_modules/.cache/buf") },
    },
  );
  const { file: descriptors } = fromBinary(FileDescriptorSetSchema, compiled);
  return descriptors.map((descriptor) => toBinary(FileDescriptorProtoSchema, descriptor));
}

function methodsCode(service, methods) {
  const { methodsArray } = messages.lookupService(service);
  const members = methodsArray.map(({ name, resolvedRequestType, resolvedResponseType }) => {
    const { path, requestStream, responseStream, originalName, requestType } = methods[name];
    const type = { name: requestType.type.name };
    const known = { path, requestStream, responseStream, originalName, requestType: { type } };
    const types = `${nameOf(resolvedRequestType)}, ${nameOf(resolvedResponseType)}`;
    return `\n    ${name}: methodDefinition(${JSON.stringify(known)}, ${types}),`;
  });
  return members.join("");
}
