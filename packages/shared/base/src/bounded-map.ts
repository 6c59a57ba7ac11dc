/** A map that forgets the key that was set longest ago when it has too many. */
export class BoundedMap<Key, Value> extends Map<Key, Value> {
  readonly #sizeMax: number;

  constructor(sizeMax: number) {
    super();
    this.#sizeMax = sizeMax;
  }

  override set(key: Key, value: Value): this {
    // A map keeps the order of insertion, so the oldest key is first.
    this.delete(key);
    if (this.size >= this.#sizeMax) this.delete(this.keys().next().value as Key);
    return super.set(key, value);
  }
}
