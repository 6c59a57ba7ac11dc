import { once } from "node:events";
import { constants } from "node:fs";
import { type FileHandle, open, readFile } from "node:fs/promises";
import { createServer } from "node:net";
import { codeOf } from "@holdfast/base";
import { PLATFORM } from "@holdfast/base/node";
import { explainIfUnusable } from "../files/files-unusable.ts";
import { inUse } from "./directory-lock.ts";

/**
 * On macOS and the BSDs, `open` takes an exclusive `flock` with this flag. Node has no name for it.
 */
const O_EXLOCK = 0x20;

type Release = () => Promise<void>;

/**
 * Keeps all other threads and processes out of a directory, until it is released or this thread
 * exits (decision 65).
 *
 * LevelDB's lock is not enough: a process loses it when it closes any descriptor of the file, as a
 * copy of the directory does. A claim has no file. Windows needs none, because nobody can open
 * LevelDB's lock file there.
 *
 * @throws DirectoryInUseError, FilesUnusableError
 */
export async function claimDirectory(path: string): Promise<Release> {
  if (PLATFORM.directoryClaim === "none") return async () => undefined;
  const flags = PLATFORM.directoryClaim === "flock" ? O_EXLOCK | constants.O_NONBLOCK : 0;
  const directory = await open(path, constants.O_RDONLY | flags).catch(async (failure: unknown) => {
    throw codeOf(failure) === "EAGAIN"
      ? await inUse(path, failure)
      : explainIfUnusable(failure, path);
  });
  return flags === 0 ? bindName(path, directory) : () => directory.close();
}

/** Binds an abstract socket. While `directory` is open, no other directory gets its inode. */
async function bindName(path: string, directory: FileHandle): Promise<Release> {
  const { dev, ino } = await directory.stat({ bigint: true });
  const name = `holdfast/${dev}/${ino}/`;
  const server = createServer((socket) => socket.destroy());
  const release = async (): Promise<void> => {
    await new Promise((closed) => server.close(closed));
    await directory.close();
  };
  // Without `exclusive`, the workers of `node:cluster` would share the socket.
  server.listen({ path: `\0${name}`, exclusive: true });
  const failure = await once(server, "listening").then(
    () => undefined,
    (error: unknown) => error,
  );
  server.on("error", () => undefined).unref();
  // Runtimes pad the name to different lengths, and Linux treats these as different names.
  const sockets = await readFile("/proc/net/unix", "latin1").catch(() => "");
  const forms = new Set(sockets.match(new RegExp(`@${name}.*`, "g")));
  // A sandbox may forbid sockets. The directory then has only LevelDB's lock.
  if (codeOf(failure) !== "EADDRINUSE" && forms.size <= 1) return release;
  await release();
  throw await inUse(path, failure);
}
