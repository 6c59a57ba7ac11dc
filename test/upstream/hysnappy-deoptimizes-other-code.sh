#!/usr/bin/env bash
# hysnappy 1.1.1: the first large block makes V8 discard the optimized code of unrelated functions that use typed arrays.
#
# The decompressor has room for about 60 kB of input and output. For more it grows its WebAssembly memory, which detaches an
# ArrayBuffer. Until then, V8 compiles all code on the assumption that no buffer is detached. A reader of LevelDB tables meets
# such a block late and under load, because data blocks have 4 KiB. Later growth has no such effect.
#
# Seen on Node 26.15 on Linux, for a function that never sees the decompressor's buffers:
#   after a block of 4096 bytes: optimized
#   after a block of 100000 bytes: discarded
#   after a block of 1000000 bytes: optimized
source "$(dirname "$0")/setup.bash"
install_packages hysnappy snappyjs@0.7.0
cat >check.mjs <<'JS'
import { snappyUncompressor } from "hysnappy";
import snappyjs from "snappyjs";

const uncompress = snappyUncompressor();
const firstByte = (bytes) => bytes[0];
const seen = [4096, 100_000, 1_000_000].map((length) => {
  const block = snappyjs.compress(new Uint8Array(length));
  %PrepareFunctionForOptimization(firstByte);
  firstByte(new Uint8Array(1));
  %OptimizeFunctionOnNextCall(firstByte);
  firstByte(new Uint8Array(1));
  uncompress(block, length);
  const state = %ActiveTierIsTurbofan(firstByte) ? "optimized" : "discarded";
  console.log(`after a block of ${length} bytes: ${state}`);
  return state;
});
process.exitCode = seen.join() === "optimized,discarded,optimized" ? 0 : 1;
JS
node --allow-natives-syntax check.mjs
