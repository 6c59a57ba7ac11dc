#!/usr/bin/env bash
# @bufbuild/protobuf 2.17.0: `createFileRegistry(file, resolve)` depends on the order of the imports in a valid file.
#
# a.proto imports b.proto and c.proto, and c.proto imports b.proto too. The resolver returns every file, so one would
# expect a registry. The function reports b.proto as missing, unless a.proto names c.proto first.
#
# Seen with Node.js 26.15:
#   c.proto,b.proto: resolved
#   b.proto,c.proto: Cannot find b.proto, imported by c.proto
source "$(dirname "$0")/setup.bash"
install_packages @bufbuild/protobuf
cat >check.mjs <<'JS'
import { create, createFileRegistry } from "@bufbuild/protobuf";
import { FileDescriptorProtoSchema } from "@bufbuild/protobuf/wkt";

const file = (name, dependency) => create(FileDescriptorProtoSchema, { name, dependency, syntax: "proto3" });
const files = { "b.proto": file("b.proto", []), "c.proto": file("c.proto", ["b.proto"]) };
const resolves = (...imports) => {
  try {
    createFileRegistry(file("a.proto", imports), (name) => files[name]);
    console.log(`${imports}: resolved`);
    return true;
  } catch (failure) {
    console.log(`${imports}: ${failure.message}`);
    return false;
  }
};
process.exitCode = resolves("c.proto", "b.proto") && !resolves("b.proto", "c.proto") ? 0 : 1;
JS
node check.mjs
