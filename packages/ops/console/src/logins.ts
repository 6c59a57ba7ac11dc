import { batch, type Signal, signal } from "@preact/signals";
import { address, chosenKeyspace, isOfKeyspace, linkTo, replaceAddress } from "./address.ts";
import { type Draft, discardDraft, draft } from "./data/draft.ts";

/** Each keyspace has its own users, so a tab may have several logins. */
export interface Login {
  /** Empty for `default`. */
  readonly keyspace: string;
  readonly name: string;
  readonly token: string;
  /** The time of the login, which identifies it in {@link ENDS_KEY}. */
  readonly id: number;
}

/** In the session storage, which the browser copies when it duplicates or restores a tab. */
const LOGINS_KEY = "holdfast-logins";
/**
 * The local storage, which all tabs share, has the end of each token, and the session storage only
 * the rest. Nodes cannot revoke a single token, so a logout removes these ends instead. That also
 * ruins the copies in tabs that are closed, suspended or on another page.
 */
const ENDS_KEY = "holdfast-token-ends";
/** The characters in such an end. They are part of the signature, and too many to guess. */
const END_LENGTH = 32;
/** A browser forgets the oldest logins beyond this number. */
const LOGINS_MAX = 100;

export const logins: Signal<readonly Login[]> = signal(
  JSON.parse(sessionStorage.getItem(LOGINS_KEY) ?? "[]").map((login: Login) => ({
    ...login,
    token: login.token + (tokenEnds().get(login.id) ?? ""),
  })),
);

/** The keyspaces that ask for a login, each with the reason. The reason is empty at first. */
export const lockedKeyspaces: Signal<ReadonlyMap<string, string>> = signal(new Map());

/** Where a user was when the login ended. */
interface Place extends Pick<Login, "keyspace" | "name"> {
  readonly link: string;
  readonly draft: Draft | undefined;
}

/** Only the same user returns there. */
let interrupted: Place | undefined;

followLogout();
addEventListener("storage", followLogout);
// A page in the browser's back-forward cache gets no storage events.
addEventListener("pageshow", followLogout);

/** Returns the login for a keyspace. The cluster's root may use a keyspace without users. */
export function loginFor(keyspace: string): Login | undefined {
  const of = (wanted: string) => logins.value.find((login) => login.keyspace === wanted);
  return of(keyspace) ?? of("");
}

export function addLogin(name: string, token: string): void {
  // The token names its keyspace, which for a bound user is not the one that was asked.
  const keyspace = /^([^~]+)~\d+~/.exec(token)?.[1] ?? "";
  const others = logins.value.filter((login) => login.keyspace !== keyspace);
  const stillLocked = [...lockedKeyspaces.value].filter(([locked]) => locked !== keyspace);
  const id = Date.now();
  const ends = [...tokenEnds(), [id, token.slice(-END_LENGTH)]];
  localStorage.setItem(ENDS_KEY, JSON.stringify(ends.slice(-LOGINS_MAX)));
  batch(() => {
    store([...others, { keyspace, name, token, id }]);
    lockedKeyspaces.value = new Map(keyspace === "" ? [] : stillLocked);
    if (interrupted?.keyspace === keyspace && interrupted.name === name) {
      replaceAddress(interrupted.link);
      draft.value = interrupted.draft;
    } else if (keyspace !== "" && keyspace !== chosenKeyspace()) {
      const { path } = address.value;
      replaceAddress(linkTo(isOfKeyspace(path) ? path : "data", { keyspace }));
    }
  });
  interrupted = undefined;
}

/** Ends all logins in all tabs, unless the user wants to keep a draft. */
export function logOut(): void {
  if (!discardDraft()) return;
  localStorage.removeItem(ENDS_KEY);
  end(logins.value, "");
}

/** Call this if a keyspace has rejected the token of `used`, or a request without a token. */
export function requireLogin(keyspace: string, used: Login | undefined): void {
  // The response may be older than the current login.
  if (used !== loginFor(keyspace)) return;
  if (used?.keyspace === keyspace)
    end(keyspace === "" ? logins.value : [used], "Your login has expired. Log in again.");
  else if (!lockedKeyspaces.value.has(keyspace)) lock([keyspace], "");
}

/** Call this if `default` has authentication off. */
export function forgetClusterLogin(): void {
  store(logins.value.filter(({ keyspace }) => keyspace !== ""));
}

function followLogout(): void {
  if (logins.value.some(({ id }) => !tokenEnds().has(id)))
    end(logins.value, "You have logged out in another tab.");
}

function end(ended: readonly Login[], reason: string): void {
  const keyspaces = ended.map(({ keyspace }) => keyspace);
  const login = loginFor(chosenKeyspace());
  const { path } = address.value;
  batch(() => {
    if (isOfKeyspace(path) && login !== undefined && ended.includes(login)) {
      const { keyspace, name } = login;
      interrupted = { keyspace, name, link: location.hash, draft: draft.value };
      draft.value = undefined;
      // The next user must not see the names of keys or queues in the URL.
      replaceAddress(linkTo(path, { keyspace: keyspaces.includes("") ? "" : keyspace }));
    }
    store(logins.value.filter((one) => !ended.includes(one)));
    lock(keyspaces, reason);
  });
}

function lock(keyspaces: readonly string[], reason: string): void {
  const added = keyspaces.map((keyspace) => [keyspace, reason] as const);
  lockedKeyspaces.value = new Map([...lockedKeyspaces.value, ...added]);
}

function tokenEnds(): ReadonlyMap<number, string> {
  return new Map(JSON.parse(localStorage.getItem(ENDS_KEY) ?? "[]"));
}

function store(all: readonly Login[]): void {
  const cut = all.map((login) => ({ ...login, token: login.token.slice(0, -END_LENGTH) }));
  sessionStorage.setItem(LOGINS_KEY, JSON.stringify(cut));
  logins.value = all;
}
