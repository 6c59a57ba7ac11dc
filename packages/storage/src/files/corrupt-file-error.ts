export type CorruptionKind = "missing" | "truncated" | "checksum" | "malformed";

interface Place {
  readonly file?: string;
  /** In bytes from the start of the file. */
  readonly offset?: number | undefined;
}

/**
 * One of LevelDB's files or a value file is missing, or is not what was written. The code that owns
 * the directory reports it as the cause of a `StateCorruptError`, which starts a rebuild.
 */
export class CorruptFileError extends Error {
  override readonly name = "CorruptFileError";
  readonly kind: CorruptionKind;
  /** `undefined` if the decoder was given only bytes. */
  readonly file: string | undefined;
  readonly offset: number | undefined;

  /** `found` describes the corruption for the operator, without its place. */
  constructor(kind: CorruptionKind, found: string, options: Place & ErrorOptions = {}) {
    super(`${describePlace(options)}${found}`, options);
    this.kind = kind;
    this.file = options.file;
    this.offset = options.offset;
  }

  static missing(file: string): CorruptFileError {
    return new CorruptFileError("missing", "the file is missing", { file });
  }
}

function describePlace({ file, offset }: Place): string {
  if (file === undefined) return "";
  return offset === undefined ? `${file}: ` : `${file} is corrupted at offset ${offset}: `;
}
