// Keeps V8's bytecode for each file of the bundle in a file beside it (decision 12). A cache file
// consists of a checksum and V8's data.

// An `import` would also load the parts of these modules that Node loads on demand.
const fs = process.getBuiltinModule("node:fs");
const { dirname } = process.getBuiltinModule("node:path");
const v8 = process.getBuiltinModule("node:v8");
const { Script } = process.getBuiltinModule("node:vm");
const { crc32 } = process.getBuiltinModule("node:zlib");

const CHECKSUM_BYTES = 4;
/** A link could lead to any file, and a named pipe would block. */
const READ_FLAGS = fs.constants.O_RDONLY | fs.constants.O_NOFOLLOW | fs.constants.O_NONBLOCK;
const WRITABLE_BY_OTHERS = 0o022;

const IS_NODE = !("bun" in process.versions || "deno" in process.versions);
/** Identifies V8's version and flags. */
const TAG = IS_NODE ? v8.cachedDataVersionTag() : undefined;

/** The scripts that had no valid cache file. */
const uncached = [];

// At the exit, V8's data also contains the functions that the command has called.
process.once("exit", () => {
  if (!isUsable()) return;
  try {
    for (const one of uncached) write(one);
  } catch {
    // The installation is read-only, its disk is full, or another command is writing the cache.
  }
});

/** Compiles the ASCII bytes of the file `options.filename`, with its cache if that is valid. */
export function cachedScript(source, options) {
  const text = source.toString("latin1");
  if (!isUsable()) return new Script(text, options);
  const file = options.filename;
  // V8 compares only the length of the source, and does not check its own data.
  const sourceChecksum = crc32(source, crc32(`${process.version} ${process.arch} ${TAG}`));
  const cachedData = read(file, sourceChecksum);
  const script = new Script(text, { ...options, cachedData });
  if (cachedData === undefined || script.cachedDataRejected)
    uncached.push({ file, sourceChecksum, script });
  return script;
}

/** V8's data is valid for one set of flags, and a serving node changes them. */
function isUsable() {
  return IS_NODE && TAG === v8.cachedDataVersionTag();
}

function read(file, sourceChecksum) {
  let descriptor;
  try {
    descriptor = fs.openSync(`${file}.cache`, READ_FLAGS);
    if (!isTrusted(fs.fstatSync(descriptor), file)) return undefined;
    const bytes = fs.readFileSync(descriptor);
    const data = bytes.subarray(CHECKSUM_BYTES);
    return bytes.readUInt32LE() === crc32(data, sourceChecksum) ? data : undefined;
  } catch {
    return undefined;
  } finally {
    if (descriptor !== undefined) fs.closeSync(descriptor);
  }
}

/** Whether only this user, root or the owner of the code can have written a cache file. */
function isTrusted({ uid, mode }, file) {
  // On Windows, a cache file inherits the access rights of the bundle's directory.
  if (process.geteuid === undefined) return true;
  if ((mode & WRITABLE_BY_OTHERS) !== 0) return false;
  return uid === process.geteuid() || uid === 0 || uid === fs.statSync(file).uid;
}

/** Needs no lock: a command that reads the file too early finds a wrong checksum. */
function write({ file, sourceChecksum, script }) {
  // In a read-only installation, fail before the costly serialization.
  fs.accessSync(dirname(file), fs.constants.W_OK);
  const data = script.createCachedData();
  const bytes = Buffer.concat([Buffer.alloc(CHECKSUM_BYTES), data]);
  bytes.writeUInt32LE(crc32(data, sourceChecksum));
  const path = `${file}.cache`;
  // The old file may be a link, or belong to another user.
  fs.rmSync(path, { force: true });
  fs.writeFileSync(path, bytes, { flag: "wx", mode: 0o600 });
  // Other users of the installation may read it, despite the command's umask.
  fs.chmodSync(path, 0o644);
}
