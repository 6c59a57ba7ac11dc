import { createHmac, timingSafeEqual } from "node:crypto";
import type { Identity } from "@holdfast/api";

/** How long a token is valid by default. */
const TOKEN_SECONDS = 3_600;
/** Verified tokens that are remembered, so that not every request costs an HMAC. */
const REMEMBERED_MAX = 10_000;

interface Claims extends Identity {
  readonly since: number;
  readonly expires: number;
}

/**
 * Tokens that every node can verify, because the key is part of the replicated state (decision 41):
 * the claims as JSON, a dot, and an HMAC-SHA256 of the claims, both in base64url. In a named
 * keyspace, the signed text begins with `NAME~ID~`: the name leads the client's calls there, and
 * the id keeps the token out of a restored copy.
 */
export class Tokens {
  readonly #now: () => number;
  readonly #prefix: string;
  readonly #verified = new Map<string, Claims>();
  #secret: Uint8Array = new Uint8Array(0);

  /** @param now the wall-clock time in ms since the epoch */
  constructor(now: () => number, keyspace?: { readonly name: string; readonly id: number }) {
    this.#prefix = keyspace === undefined ? "" : `${keyspace.name}~${keyspace.id}~`;
    this.#now = now;
  }

  sign(
    { name, since }: Required<Pick<Identity, "name" | "since">>,
    secret: Uint8Array,
    lifeMs: number = TOKEN_SECONDS * 1000,
  ): string {
    const claims: Claims = { name, since, expires: (this.#now() + lifeMs) / 1000 };
    const text = Buffer.from(JSON.stringify(claims)).toString("base64url");
    return signed(this.#prefix + text, secret);
  }

  /**
   * Returns the user of a token; `undefined` if the token is malformed, has expired, or has another
   * signature.
   */
  verify(token: string, secret: Uint8Array): Identity | undefined {
    if (this.#secret !== secret) {
      this.#secret = secret;
      this.#verified.clear();
    }
    const claims = this.#verified.get(token) ?? this.#check(token, secret);
    return claims === undefined || claims.expires <= this.#seconds() ? undefined : claims;
  }

  #check(token: string, secret: Uint8Array): Claims | undefined {
    const [text = ""] = token.slice(token.lastIndexOf("~") + 1).split(".", 1);
    // Compares the whole token. Otherwise a user could add text to it, and the node would remember
    // each variant.
    const given = Buffer.from(token);
    const expected = Buffer.from(signed(this.#prefix + text, secret));
    if (given.length !== expected.length || !timingSafeEqual(given, expected)) return undefined;
    const claims = JSON.parse(Buffer.from(text, "base64url").toString()) as Claims;
    const [oldest] = this.#verified.keys();
    if (this.#verified.size >= REMEMBERED_MAX && oldest !== undefined)
      this.#verified.delete(oldest);
    this.#verified.set(token, claims);
    return claims;
  }

  #seconds(): number {
    return this.#now() / 1000;
  }
}

/** Returns the keyspace that a token names, without verifying the token. */
export function keyspaceOfToken(token: string): string | undefined {
  return token.includes("~") ? /^([^~]+)~\d+~/.exec(token)?.[1] : undefined;
}

function signed(text: string, secret: Uint8Array): string {
  return `${text}.${createHmac("sha256", secret).update(text).digest("base64url")}`;
}
