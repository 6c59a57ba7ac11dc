import { execFile, spawn } from "node:child_process";
import { once } from "node:events";
import { existsSync } from "node:fs";
import { type FileHandle, mkdtemp, open, rmdir } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { promisify } from "node:util";
import { expect, onTestFinished, test } from "vitest";
import { nodeFiles } from "../../src/files/node-files.ts";

const [BLOCKS, FREE_BLOCKS, BLOCK_BYTES, TRANSFER_BYTES] = [1_000, 300, 4_096, 1024 * 1024];

/** Returns a structure of linux/fuse.h whose 32-bit fields have these values at these offsets. */
function structure(bytes: number, fields: Record<number, number>): Buffer {
  const buffer = Buffer.alloc(bytes);
  for (const [offset, value] of Object.entries(fields)) buffer.writeUInt32LE(value, Number(offset));
  return buffer;
}

/** The responses to FUSE_GETATTR, FUSE_STATFS and FUSE_INIT, by their opcodes. */
const RESPONSES: Record<number, Buffer> = {
  3: structure(104, { 16: 1, 76: 0o40755 }),
  17: structure(80, { 0: BLOCKS, 16: FREE_BLOCKS, 40: TRANSFER_BYTES, 48: BLOCK_BYTES }),
  26: structure(64, { 0: 7, 4: 31 }),
};
const ENOSYS = 38;

async function serve(device: FileHandle): Promise<never> {
  const request = Buffer.alloc(64 * 1024);
  for (;;) {
    await device.read(request);
    const body = RESPONSES[request.readUInt32LE(4)];
    const header = structure(16, { 0: 16 + (body?.length ?? 0), 4: body ? 0 : 2 ** 32 - ENOSYS });
    request.copy(header, 8, 8, 16);
    await device.write(Buffer.concat([header, body ?? Buffer.alloc(0)]));
  }
}

/** Mounts an empty FUSE file system that reports its size as virtiofs does. */
async function mountLikeVirtiofs(): Promise<string> {
  const path = await mkdtemp(join(tmpdir(), "holdfast-fuse-"));
  const device = await open("/dev/fuse", "r+");
  const options = "fd=3,rootmode=40000,user_id=0,group_id=0";
  const mount = spawn("mount", ["-i", "-t", "fuse", "-o", options, "test", path], {
    stdio: ["ignore", "ignore", "inherit", device.fd],
  });
  expect(await once(mount, "exit")).toEqual([0, null]);
  // The unmount makes the read fail.
  const served = serve(device).catch(() => device.close());
  onTestFinished(async () => {
    await promisify(execFile)("umount", ["--force", "--lazy", path]);
    await served;
    await rmdir(path);
  });
  return path;
}

test("free space is counted in blocks, not in the preferred size of a transfer", async (context) => {
  context.skip(process.getuid?.() !== 0 || !existsSync("/dev/fuse"), "needs root and /dev/fuse");
  const path = await mountLikeVirtiofs();

  expect(await nodeFiles(path).freeBytes()).toBe(FREE_BLOCKS * BLOCK_BYTES);
});
