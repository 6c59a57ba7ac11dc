/** The number of characters that are parsed in one step, well under a millisecond. A value counts as {@link VALUE_COST}. */
const STEP_COST = 128 * 1024;
const VALUE_COST = 256;

const SPACE = /[ \t\n\r]*/y;
/** The characters of a string up to its end, or up to 64 KiB of them. It never ends within an escape. */
const STRING_PART = /(?:[^"\\]{1,1024}|(?:\\u.{4}|\\[^u]){1,128}){0,64}/y;
/** A number, `true`, `false` or `null`, if it is valid. */
const WORD = /[\w.+-]*/y;
/** See `withLongNumbersAsText`. */
const LONG_NUMBER = /^-?\d{16}\d*$/;

type Container = unknown[] | Record<string, unknown>;

/** A JSON text for which `JSON.parse` could block the event loop: it takes up to 100 ms for the largest request. */
export class LongJson {
  readonly text: string;
  #at = 0;
  #cost = 0;

  constructor(text: string) {
    this.text = text;
  }

  /**
   * Parses the text in steps. Long integers become strings. It has no recursion, because the text may be nested very deeply.
   *
   * @param keys objects get only these keys, because V8 needs one long step to enlarge an object with very many. Default: all
   * @throws SyntaxError
   */
  *parse(keys?: ReadonlySet<string>): Generator<void, unknown> {
    const root: unknown[] = [];
    const outer: Container[] = [];
    let container: Container = root;
    do {
      const key: string = Array.isArray(container) ? "" : yield* this.#key();
      const value = this.#take('"') ? yield* this.#string() : this.#otherValue();
      if (Array.isArray(container)) container.push(value);
      else if (keys?.has(key) !== false) container[key] = value;
      if (isContainer(value) && !this.#take(endOf(value))) {
        outer.push(container);
        container = value;
      } else container = this.#close(container, outer);
      if (this.#isDue(VALUE_COST)) yield;
    } while (container !== root);
    this.#match(SPACE);
    if (this.#at < this.text.length) throw this.#unexpected("the end");
    return root[0];
  }

  /** Reads what follows a value. Returns the container of the next value. */
  #close(innermost: Container, outer: Container[]): Container {
    let container = innermost;
    while (outer.length > 0 && !this.#take(",")) {
      this.#expect(endOf(container));
      container = outer.pop() as Container;
    }
    return container;
  }

  *#key(): Generator<void, string> {
    this.#expect('"');
    const key = yield* this.#string();
    this.#expect(":");
    return key;
  }

  /** Reads a string after its first quote. */
  *#string(): Generator<void, string> {
    let string = "";
    while (this.text[this.#at] !== '"') {
      const part = this.#match(STRING_PART);
      if (part === "") throw this.#unexpected("the rest of a string");
      string += JSON.parse(`"${part}"`);
      if (this.#isDue(part.length)) yield;
    }
    this.#at++;
    return string;
  }

  /** Reads a word, or the beginning of a container. */
  #otherValue(): unknown {
    // Without a prototype, `__proto__` is an ordinary key, as for `JSON.parse`.
    if (this.#take("{")) return Object.create(null);
    if (this.#take("[")) return [];
    const word = this.#match(WORD);
    if (word === "") throw this.#unexpected("a value");
    return LONG_NUMBER.test(word) ? word : JSON.parse(word);
  }

  /** Skips white space, and then the character if it is next. */
  #take(character: string): boolean {
    if (this.text.charCodeAt(this.#at) <= 0x20) this.#cost += this.#match(SPACE).length;
    if (this.text[this.#at] !== character) return false;
    this.#at++;
    return true;
  }

  #expect(character: string): void {
    if (!this.#take(character)) throw this.#unexpected(character);
  }

  #match(form: RegExp): string {
    const from = this.#at;
    form.lastIndex = from;
    if (form.test(this.text)) this.#at = form.lastIndex;
    return this.text.slice(from, this.#at);
  }

  #isDue(cost: number): boolean {
    this.#cost += cost;
    if (this.#cost < STEP_COST) return false;
    this.#cost = 0;
    return true;
  }

  #unexpected(expected: string): SyntaxError {
    return new SyntaxError(`the request is not JSON: expected ${expected} at position ${this.#at}`);
  }
}

function isContainer(value: unknown): value is Container {
  return typeof value === "object" && value !== null;
}

function endOf(container: Container): string {
  return Array.isArray(container) ? "]" : "}";
}
