import { type Signal, signal } from "@preact/signals";
import { chosenKeyspace } from "./requests.ts";

/** The page and its parameters, as in `/console#/data?prefix=orders/`. So every view has a link. */
export interface Address {
  readonly path: string;
  readonly parameters: URLSearchParams;
}

export const address: Signal<Address> = signal(current());
addEventListener("hashchange", () => {
  address.value = current();
});

/** Returns the link to a page. Empty parameters are omitted. */
export function linkTo(path: string, parameters: Readonly<Record<string, string>> = {}): string {
  const given = Object.entries(parameters).filter(([, value]) => value !== "");
  return given.length === 0 ? `#/${path}` : `#/${path}?${new URLSearchParams(given)}`;
}

/** Returns the link to other data of the chosen keyspace. */
export function linkToData(parameters: Readonly<Record<string, string>>): string {
  return linkTo("data", { keyspace: chosenKeyspace(), ...parameters });
}

function current(): Address {
  const [path = "", query = ""] = location.hash.slice(2).split("?");
  return { path, parameters: new URLSearchParams(query) };
}
