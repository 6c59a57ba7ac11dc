import { type AddressFacts, chooseAddress } from "./address-policy.ts";

/**
 * The known addresses and the current one. Keeps the user's addresses and adds those that nodes
 * report.
 */
export class AddressBook {
  readonly #given: readonly string[];
  readonly #max: number;
  #addresses: readonly string[];
  #at: number;
  /** The addresses that have failed in this round. */
  readonly #tried = new Set<string>();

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

  /** Call this when a node has served the client: every address deserves another attempt. */
  startRound(): void {
    if (this.#tried.size > 0) this.#tried.clear();
  }

  /** Puts the current address behind all that this round has not tried. */
  noteTried(): void {
    this.#tried.add(this.current);
    if (this.#addresses.every((address) => this.#tried.has(address))) this.startRound();
  }

  /** Makes the best address the current one. Among equals, the current one comes last. */
  advance(facts: AddressFacts): void {
    this.#at = (this.#at + 1) % this.size;
    this.chooseBest(facts);
  }

  /** Like {@link advance}, but among equals the current address comes first. */
  chooseBest(facts: AddressFacts): void {
    const rotation = [...this.#addresses.slice(this.#at), ...this.#addresses.slice(0, this.#at)];
    this.choose(chooseAddress(rotation, this.#tried, facts) ?? this.current);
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

/** Whether a text is `host:port`. */
export function isAddress(text: string): boolean {
  const match = /^(?:\[[0-9a-fA-F:.%]+\]|[^\s:/[\]]+):(\d{1,5})$/.exec(text);
  const port = Number(match?.[1] ?? 0);
  return port > 0 && port < 65_536;
}
