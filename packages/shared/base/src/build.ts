/** The build of Holdfast that this process runs. */
export interface Build {
  /** The release, such as `0.1.0`. */
  readonly version: string;
  /**
   * The commit: 12 hexadecimal digits, then `-dirty` if there were uncommitted changes; or
   * `unknown`.
   */
  readonly commit: string;
}

/** `scripts/build/bundle-command.mjs` replaces this name with the build's values. */
declare const HOLDFAST_BUILD: Build | undefined;

/** Whether this code runs from the bundle of the `holdfast` package. */
export const IS_BUNDLED: boolean = typeof HOLDFAST_BUILD !== "undefined";

/** The current build. Code that runs from source, as in unit tests, has no release. */
export const BUILD: Build =
  typeof HOLDFAST_BUILD === "undefined"
    ? { version: "unreleased", commit: "unknown" }
    : HOLDFAST_BUILD;

/** For example `0.1.0 (98063671c0de)`. */
export function buildName({ version, commit }: Build): string {
  return `${version} (${commit})`;
}

/** The version of etcd whose API is served. Clients use it to enable features. */
export const ETCD_VERSION = "3.7.4";
