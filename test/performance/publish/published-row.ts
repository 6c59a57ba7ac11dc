import type { Row } from "../report.ts";

/** A row of a published table. Its baseline is etcd. */
export interface PublishedRow extends Row {
  /** The figures of the stores other than Holdfast and etcd, by their names. */
  readonly peers?: Readonly<Record<string, readonly number[]>> | undefined;
  /** Less is better in a row with a unit. A row without one is a rate, where more is better. */
  readonly unit?: string | undefined;
}
