#!/usr/bin/env bash
# msgpackr 2.1.3: `useBuffer` of one `Packr` decides where all other instances of the process write.
#
# The README describes `packr.useBuffer(buffer)` as a method of an instance, and `pack` returns a Uint8Array. But all
# instances write into one buffer of the module. On Node.js they write texts of 64 characters and more with a method that
# only Buffer has. So after one instance was given a plain Uint8Array, an unrelated one packs numbers and short texts as
# before, and throws for a longer text.
#
# Seen on Node 26.15:
#   another instance, 63 characters: packed
#   another instance, 64 characters: TypeError: target.utf8Write is not a function
source "$(dirname "$0")/setup.bash"
install_packages msgpackr
cat >check.mjs <<'JS'
import { Packr } from "msgpackr";

const packed = (length) => {
  try {
    new Packr().pack("a".repeat(length));
    return "packed";
  } catch (failure) {
    return String(failure);
  }
};
new Packr().useBuffer(new Uint8Array(8192));
const seen = [63, 64].map((length) => `another instance, ${length} characters: ${packed(length)}`);
console.log(seen.join("\n"));
process.exit(seen[0].endsWith("packed") && seen[1].includes("utf8Write") ? 0 : 1);
JS
node check.mjs
