import { crc32c } from "@holdfast/base";
import type { Machine } from "../machine/machine.ts";
import { ensure } from "../violation.ts";

/** The paths of the value files in the newest state of `default`, the oldest first. */
export function valueFilesOn({ disk }: Machine): readonly string[] {
  const numbers = disk.list("").map((name) => Number(/^state\.(\d+)$/.exec(name)?.[1] ?? 0));
  const state = `state.${Math.max(...numbers)}`;
  const names = disk.list(state).filter((name) => name.endsWith(".values"));
  return names.sort().map((name) => `${state}/${name}`);
}

/** Checks that a snapshot that a node has accepted has only intact value records (I69). */
export function checkReceivedFiles(machine: Machine): void {
  for (const path of valueFilesOn(machine)) {
    const file = machine.disk.read(path);
    const fields = new DataView(file.buffer, file.byteOffset, file.length);
    for (let at = 0; at < file.length;) {
      const end = at + 8 < file.length ? at + fields.getUint32(at + 4) : at;
      const isIntact =
        end > at && end <= file.length && fields.getUint32(at) === crc32c(file, at + 4, end);
      ensure(isIntact, "I69", () => `${machine.name} accepted ${path}, corrupted at ${at}`);
      at = end;
    }
  }
}
