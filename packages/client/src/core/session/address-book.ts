import { invalidArgument } from "../request-error.ts";

/**
 * The known addresses and the current one. Keeps the user's addresses and adds those that nodes
 * report.
 */
export class AddressBook {
  readonly #given: readonly string[];
  readonly #max: number;
  #addresses: readonly string[];
  #at: number;

  /** `start` chooses the first address to try: any non-negative integer. */
  constructor(
    given: readonly string[],
    { max, start }: { readonly max: number; readonly start: number },
  ) {
    this.#given = given;
    this.#max = max;
    this.#addresses = given;
    this.#at = start % given.length;
  }

  get size(): number {
    return this.#addresses.length;
  }

  get all(): readonly string[] {
    return this.#addresses;
  }

  get current(): string {
    return this.#addresses[this.#at] ?? this.#given[0] ?? "";
  }

  /** Whether the user gave this address. */
  isGiven(address: string): boolean {
    return this.#given.includes(address);
  }

  /** Makes a known address the current one. */
  choose(address: string): void {
    const at = this.#addresses.indexOf(address);
    if (at >= 0) this.#at = at;
  }

  /** Makes the next address the current one: the next that is not avoided, if there is any. */
  advance(isAvoided: (address: string) => boolean = () => false): void {
    const { length } = this.#addresses;
    const next = (this.#at + 1) % length;
    const following = [...this.#addresses.slice(next), ...this.#addresses.slice(0, next)];
    const preferred = following.findIndex((address) => !isAvoided(address));
    this.#at = (next + Math.max(0, preferred)) % length;
  }

  /**
   * Replaces the reported addresses. If the current one is no longer known, {@link advance} goes to
   * the first. Ignores an empty list: a node that has not joined a cluster knows no members.
   */
  learn(endpoints: readonly string[], isDropped?: (address: string) => boolean): void {
    if (endpoints.length === 0) return;
    const { current } = this;
    const usable = endpoints.filter((address) => isAddress(address) && !isDropped?.(address));
    const known = new Set([...this.#given, ...usable]);
    this.#addresses = [...known].slice(0, Math.max(this.#max, this.#given.length));
    const at = this.#addresses.indexOf(current);
    this.#at = at < 0 ? this.#addresses.length - 1 : at;
  }

  /** Keeps only the user's addresses. */
  forget(): void {
    this.adopt(this.#given);
  }

  /** Adopts the addresses of another book, and keeps the current one if it is still known. */
  adopt(addresses: readonly string[]): void {
    const at = addresses.indexOf(this.current);
    this.#addresses = addresses;
    this.#at = at < 0 ? this.#at % addresses.length : at;
  }
}

/**
 * Parses one address, a comma-separated list, or an array.
 *
 * @throws RequestError `INVALID_ARGUMENT` if an address is invalid, or if there are none or more
 * than `max`.
 */
export function parseAddresses(given: string | readonly string[], max: number): readonly string[] {
  const texts = [given].flat();
  if (texts.some((text) => typeof text !== "string"))
    throw invalidArgument('an address must be a string, such as "127.0.0.1:2379"');
  const parts = texts.flatMap((text) => text.split(","));
  const addresses = parts.map((part) =>
    part
      .trim()
      .replace(/^http:\/\//, "")
      .replace(/\/$/, ""),
  );
  const distinct = [...new Set(addresses.filter((address) => address !== ""))];
  if (distinct.length === 0)
    throw invalidArgument("no address given; expected host:port, such as 127.0.0.1:2379");
  if (distinct.length > max) {
    throw invalidArgument(`${distinct.length} addresses given; the limit is ${max}`);
  }
  for (const address of distinct) {
    if (!isAddress(address)) {
      throw invalidArgument(
        `address ${JSON.stringify(address)} must be host:port, such as 127.0.0.1:2379`,
      );
    }
  }
  return distinct;
}

function isAddress(text: string): boolean {
  const match = /^(?:\[[0-9a-fA-F:.%]+\]|[^\s:/[\]]+):(\d{1,5})$/.exec(text);
  const port = Number(match?.[1] ?? 0);
  return port > 0 && port < 65_536;
}
