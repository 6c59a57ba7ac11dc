import { number } from "./format.ts";

/** Ends a list that has more items than it shows. Empty if the list is complete. */
export function ListTotal({
  shown,
  total,
  noun,
  showMore,
}: {
  readonly shown: number;
  readonly total: number;
  /** In the plural. */
  readonly noun: string;
  readonly showMore?: (() => void) | undefined;
}) {
  if (shown >= total) return null;
  return (
    <p class="list-total">
      <span class="muted">
        {number(shown)} of {number(total)} {noun}
      </span>
      {showMore && (
        <button type="button" class="quiet" onClick={showMore}>
          Show more
        </button>
      )}
    </p>
  );
}
