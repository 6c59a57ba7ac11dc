import type { ComponentChildren } from "preact";
import { useEffect, useRef } from "preact/hooks";

/** The link to a key in a list. It flashes when `revision` changes. */
export function KeyRow({
  href,
  revision,
  isSelected,
  children,
}: {
  readonly href: string;
  readonly revision: string | undefined;
  readonly isSelected: boolean;
  readonly children: ComponentChildren;
}) {
  const link = useRef<HTMLAnchorElement>(null);
  const wasSelected = useRef(false);
  useEffect(() => {
    // "Close" has disappeared with the details.
    if (wasSelected.current && document.activeElement === document.body) link.current?.focus();
    wasSelected.current = isSelected;
  }, [isSelected]);
  return (
    <li>
      {/* A new element flashes. The link stays, because it may have the focus. */}
      <div key={revision} class="flash" />
      <a ref={link} class="row" href={href} aria-current={isSelected ? "true" : undefined}>
        {children}
      </a>
    </li>
  );
}
