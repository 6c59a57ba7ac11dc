import { type Signal, signal } from "@preact/signals";
import { discardDraft, draft } from "./data/draft.ts";

/** The page and its parameters, as in `/console#/data?prefix=orders/`. So every view has a link. */
export interface Address {
  readonly path: string;
  readonly parameters: URLSearchParams;
}

export const address: Signal<Address> = signal(current());
addEventListener("hashchange", ({ oldURL }) => {
  if (!showsDraft(current()) && !discardDraft()) history.replaceState(null, "", oldURL);
  address.value = current();
});

/** Goes to a link without a new entry in the browser's history. */
export function replaceAddress(link: string): void {
  history.replaceState(null, "", link);
  address.value = current();
}

/** Returns the link to a page. Empty parameters are omitted. */
export function linkTo(path: string, parameters: Readonly<Record<string, string>> = {}): string {
  const given = Object.entries(parameters).filter(([, value]) => value !== "");
  return given.length === 0 ? `#/${path}` : `#/${path}?${new URLSearchParams(given)}`;
}

/** Returns the link to other data of the chosen keyspace, with the same open folders. */
export function linkToData(parameters: Readonly<Record<string, string>>): string {
  const open = address.value.parameters.get("open") ?? "";
  return linkTo("data", { keyspace: chosenKeyspace(), open, ...parameters });
}

/** Returns the link to other queues of the chosen keyspace, with the same search. */
export function linkToQueues(parameters: Readonly<Record<string, string>>): string {
  const prefix = address.value.parameters.get("prefix") ?? "";
  return linkTo("queues", { keyspace: chosenKeyspace(), prefix, ...parameters });
}

/** Whether a page shows the contents of one keyspace, and not the cluster. */
export function isOfKeyspace(path: string): boolean {
  return path === "data" || path === "queues";
}

/** The keyspace whose data the page shows; empty for `default`. */
export function chosenKeyspace(): string {
  return keyspaceOf(address.value);
}

function keyspaceOf({ path, parameters }: Address): string {
  const keyspace = parameters.get("keyspace") ?? "";
  return isOfKeyspace(path) && keyspace !== "default" ? keyspace : "";
}

function showsDraft(shown: Address): boolean {
  const { keyspace, key } = draft.value ?? {};
  return keyspaceOf(shown) === keyspace && shown.parameters.get("key") === key;
}

function current(): Address {
  const [path = "", query = ""] = location.hash.slice(2).split("?");
  return { path, parameters: new URLSearchParams(query) };
}
