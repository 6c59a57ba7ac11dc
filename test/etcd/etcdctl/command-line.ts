import type { EtcdctlCase } from "./etcdctl-case.ts";

/** The text formats of etcdctl. The format `protobuf` is binary. */
export const TEXT_FORMATS = ["simple", "json", "fields", "table"] as const;

/** Creates a case from a command line. Arguments are separated by spaces; `""` is an empty one. */
export function line(text: string, more: Omit<EtcdctlCase, "args"> = {}): EtcdctlCase {
  return { args: text.split(" ").map((word) => (word === '""' ? "" : word)), ...more };
}

/** Creates a case for each text format. */
export function inTextFormats(
  text: string,
  more: Omit<EtcdctlCase, "args"> = {},
): readonly EtcdctlCase[] {
  return TEXT_FORMATS.map((format) => line(`${text} -w ${format}`, more));
}

/**
 * Creates a case for each format.
 *
 * @param prints the method whose response `-w protobuf` prints
 */
export function inAllFormats(
  text: string,
  prints: string,
  more: Omit<EtcdctlCase, "args"> = {},
): readonly EtcdctlCase[] {
  const asMessage = line(`${text} -w protobuf`, { ...more, prints });
  return [...inTextFormats(text, more), asMessage];
}
