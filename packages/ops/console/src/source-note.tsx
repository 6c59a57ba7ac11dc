import { moment } from "./format.ts";
import { FORBIDDEN } from "./request-failure.ts";
import type { Source } from "./source.ts";

/** Says why a view has no live data. It precedes the data, which the styles dim while stale. */
export function SourceNote({
  source,
  denied = "You do not have permission to read this.",
}: {
  readonly source: Source<unknown>;
  /** Explains a missing permission. */
  readonly denied?: string;
}) {
  switch (source.state) {
    case "live":
      return null;
    case "loading":
      return <p class="source loading">Loading…</p>;
    case "stale":
      return (
        <p class="source stale" role="status">
          <b>Stale:</b> {source.reason}.
          {source.readAt !== undefined && ` Last updated at ${moment(source.readAt)}.`}
        </p>
      );
    case "failed":
      return (
        <p class="source failed" role="alert">
          {source.status === FORBIDDEN ? denied : `Failed to load: ${source.reason}.`}
        </p>
      );
  }
}
