const MARKS = {
  good: "m9 16.500 4.500 4.500L23 11.500",
  warning: "M16 9v8.500M16 22v.500",
  bad: "m11 11 10 10M21 11 11 21",
};

/** A sign for the state of something. Its meaning must also be in the text beside it. */
export function StateIcon({ state }: { readonly state: keyof typeof MARKS }) {
  return (
    <svg class={`state-icon ${state}`} viewBox="0 0 32 32" aria-hidden="true">
      <circle cx="16" cy="16" r="15" fill="currentColor" />
      <path
        d={MARKS[state]}
        fill="none"
        stroke="var(--card)"
        stroke-width="3"
        stroke-linecap="round"
      />
    </svg>
  );
}
