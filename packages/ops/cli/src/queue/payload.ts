import { createReadStream } from "node:fs";
import { messageOf } from "@holdfast/base";
import { decodeText } from "@holdfast/base/node";
import { onDisk } from "../snapshot/local-file.ts";
import { readAll, type Terminal } from "../terminal.ts";
import { UsageError } from "../usage-error.ts";

/** etcd's size limit of a request, in bytes. Nodes reject larger ones. */
const PAYLOAD_BYTES_MAX = 1536 * 1024;
/** The SDK writes the numbers of {@link parseExactly} unchanged down to this level. */
const PAYLOAD_DEPTH_MAX = 64;

/** Node has these, but TypeScript's library does not declare them. */
interface JsonWithSource {
  parse(
    text: string,
    revive: (key: string, value: unknown, at: { source?: string }) => unknown,
  ): unknown;
  rawJSON(text: string | undefined): unknown;
}

/** Parses JSON so that `JSON.stringify` writes each number as it was, such as a 64-bit id. */
export function parseExactly(text: string): unknown {
  const json = JSON as unknown as JsonWithSource;
  return json.parse(text, (_key, value, { source }) =>
    typeof value === "number" && String(value) !== source ? json.rawJSON(source) : value,
  );
}

/**
 * Reads the payload of a job from the argument, a file or standard input.
 *
 * @throws UsageError unless it is one JSON value
 */
export async function readPayload(
  terminal: Terminal,
  argument: string | undefined,
  file: string | undefined,
): Promise<unknown> {
  if (argument !== undefined && file !== undefined)
    throw new UsageError("pass the payload as an argument or with --file, not both");
  const [source, text] = await readText(terminal, argument, file);
  if (text.trim() === "")
    throw new UsageError(
      `no payload in ${source}: pass JSON as an argument, with --file or on standard input`,
    );
  try {
    if (!isDeeper(JSON.parse(text), PAYLOAD_DEPTH_MAX)) return parseExactly(text);
  } catch (error) {
    throw new UsageError(
      `${source} is not one JSON value: ${messageOf(error)}\ntext needs double quotes, such as '"hello"' in a shell; for a file, use --file`,
    );
  }
  throw new UsageError(`${source} has more than ${PAYLOAD_DEPTH_MAX} levels: add it with the SDK`);
}

async function readText(
  { input }: Terminal,
  argument: string | undefined,
  file: string | undefined,
): Promise<readonly [source: string, text: string]> {
  if (argument !== undefined && argument !== "-") return ["the argument", argument];
  if (file !== undefined && file !== "-") {
    const read = () => readAll(createReadStream(file), PAYLOAD_BYTES_MAX, `in ${file}`);
    return [file, decodeText(await onDisk(file, read), file)];
  }
  if (input.isTTY === true && (argument ?? file) === undefined) return ["the command line", ""];
  return ["standard input", decodeText(await readAll(input, PAYLOAD_BYTES_MAX), "standard input")];
}

function isDeeper(value: unknown, levels: number): boolean {
  if (typeof value !== "object" || value === null) return false;
  return levels === 0 || Object.values(value).some((member) => isDeeper(member, levels - 1));
}
