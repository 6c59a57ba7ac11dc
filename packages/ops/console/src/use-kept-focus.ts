import type { RefObject } from "preact";
import { useLayoutEffect, useRef } from "preact/hooks";

/**
 * Returns the `ref` for an element. If an update of the component removes the control in it that
 * has the focus, the first match of `selector` gets the focus. Otherwise a user of the keyboard
 * would lose the place in the page.
 */
export function useKeptFocus(selector: string): RefObject<HTMLElement | null> {
  const place = useRef<HTMLElement>(null);
  const hadFocus = place.current?.contains(document.activeElement) === true;
  useLayoutEffect(() => {
    if (!hadFocus || document.activeElement !== document.body) return;
    place.current?.querySelector<HTMLElement>(selector)?.focus({ preventScroll: true });
  });
  return place;
}
