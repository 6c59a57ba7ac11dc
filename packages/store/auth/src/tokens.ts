import { createPublicKey, generateKeyPairSync, sign, verify } from "node:crypto";
import type { Identity } from "@holdfast/api";
import { BoundedMap } from "@holdfast/base";

/** How long a token is valid by default. */
const TOKEN_SECONDS = 3_600;
/** Verified tokens that are remembered, so that not every request costs a signature check. */
const REMEMBERED_MAX = 10_000;
const PUBLIC_KEY_BYTES = 32;
const SIGNATURE_BYTES = 64;

interface Claims extends Identity {
  readonly since: number;
  readonly expires: number;
}

/** What the replicated state says about tokens. */
export interface TokenKeys {
  readonly secret: Uint8Array;
  hasTokenKey(publicKey: Uint8Array): boolean;
}

/**
 * Signs and verifies tokens (decision 41): the claims as JSON, a dot, and an Ed25519 public key
 * with its signature of the secret and the claims, both in base64url. The private key exists only
 * in this object, so no file and no backup can sign a token.
 *
 * In a named keyspace, the signed text begins with `NAME~ID~`: the name leads the client's calls
 * there, and the id keeps the token out of a restored copy.
 */
export class Tokens {
  /** The other nodes accept this object's tokens once this key is in the replicated state. */
  readonly publicKey: Buffer;
  readonly #pair = generateKeyPairSync("ed25519");
  readonly #now: () => number;
  readonly #prefix: string;
  readonly #verified = new BoundedMap<string, Claims>(REMEMBERED_MAX);
  #secret: Uint8Array | undefined;

  /** @param now the wall-clock time in ms since the epoch */
  constructor(now: () => number, keyspace?: { readonly name: string; readonly id: number }) {
    this.#prefix = keyspace === undefined ? "" : `${keyspace.name}~${keyspace.id}~`;
    this.#now = now;
    const encoded = this.#pair.publicKey.export({ type: "spki", format: "der" });
    this.publicKey = encoded.subarray(-PUBLIC_KEY_BYTES);
  }

  sign(
    { name, since }: Required<Pick<Identity, "name" | "since">>,
    { secret }: TokenKeys,
    lifeMs: number = TOKEN_SECONDS * 1000,
  ): string {
    const claims: Claims = { name, since, expires: (this.#now() + lifeMs) / 1000 };
    const text = this.#prefix + Buffer.from(JSON.stringify(claims)).toString("base64url");
    const signature = sign(null, signedBytes(text, secret), this.#pair.privateKey);
    const proof = Buffer.concat([this.publicKey, signature]);
    return `${text}.${proof.toString("base64url")}`;
  }

  /**
   * Returns the user of a token; `undefined` if the token is malformed, has expired, or has another
   * signature.
   */
  verify(token: string, keys: TokenKeys): Identity | undefined {
    if (this.#secret !== keys.secret) {
      this.#secret = keys.secret;
      this.#verified.clear();
    }
    const claims = this.#verified.get(token) ?? this.#check(token, keys);
    return claims === undefined || claims.expires <= this.#seconds() ? undefined : claims;
  }

  #check(token: string, keys: TokenKeys): Claims | undefined {
    const [json = "", written = ""] = token.slice(token.lastIndexOf("~") + 1).split(".", 2);
    const [text, proof] = [this.#prefix + json, Buffer.from(written, "base64url")];
    // Compares the whole token. Otherwise a user could add text to it, and the node would remember
    // each variant.
    if (token !== `${text}.${proof.toString("base64url")}` || !this.#proves(proof, text, keys))
      return undefined;
    const claims = JSON.parse(Buffer.from(json, "base64url").toString()) as Claims;
    this.#verified.set(token, claims);
    return claims;
  }

  #proves(proof: Buffer, text: string, keys: TokenKeys): boolean {
    if (proof.length !== PUBLIC_KEY_BYTES + SIGNATURE_BYTES) return false;
    const signer = proof.subarray(0, PUBLIC_KEY_BYTES);
    if (!signer.equals(this.publicKey) && !keys.hasTokenKey(signer)) return false;
    const key = { kty: "OKP", crv: "Ed25519", x: signer.toString("base64url") };
    const publicKey = createPublicKey({ key, format: "jwk" });
    return verify(
      null,
      signedBytes(text, keys.secret),
      publicKey,
      proof.subarray(PUBLIC_KEY_BYTES),
    );
  }

  #seconds(): number {
    return this.#now() / 1000;
  }
}

/** Returns the keyspace that a token names, without verifying the token. */
export function keyspaceOfToken(token: string): string | undefined {
  return token.includes("~") ? /^([^~]+)~\d+~/.exec(token)?.[1] : undefined;
}

function signedBytes(text: string, secret: Uint8Array): Buffer {
  return Buffer.concat([secret, Buffer.from(text)]);
}
