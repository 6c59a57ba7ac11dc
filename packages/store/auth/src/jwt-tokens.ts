import { createPublicKey } from "node:crypto";
import { readFile } from "node:fs/promises";
import { BoundedMap, codeOf, HoldfastError, type Logger, messageOf } from "@holdfast/base";
import type { JwtConfig } from "@holdfast/config";
import {
  createLocalJWKSet,
  decodeJwt,
  errors,
  type JSONWebKeySet,
  type JWTPayload,
  type JWTVerifyGetKey,
  type JWTVerifyOptions,
  jwtVerify,
} from "jose";

/** After this time, in ms, a token is verified again, and the file with the keys is read again. */
const CHECK_MS = 5_000;
/** Verified tokens that are remembered. */
const REMEMBERED_MAX = 10_000;
const PUBLIC_KEY = /-----BEGIN ((RSA )?PUBLIC KEY|CERTIFICATE)-----.+?-----END \1-----/gs;

/** The file with the keys is missing, or contains none. */
export class JwtKeysError extends HoldfastError {
  readonly code = "JWT_KEYS";
  readonly outcome = "not-applied";
}

interface Verified {
  readonly user: string;
  /** On the wall clock, in ms. */
  readonly expiresAt: number;
  readonly verifiedAt: number;
}

/**
 * Verifies the tokens of an outside identity provider (JWT). Its user is in the claim `username`,
 * as in etcd's tokens.
 */
export class JwtTokens {
  readonly #file: string;
  readonly #options: JWTVerifyOptions;
  readonly #logger: Logger;
  readonly #checkMs: number;
  readonly #verified = new BoundedMap<string, Verified>(REMEMBERED_MAX);
  #text: string;
  #keys: JWTVerifyGetKey;
  #readAt = performance.now();

  /** @throws JwtKeysError */
  static async open(
    config: JwtConfig,
    { logger, checkMs = CHECK_MS }: { readonly logger: Logger; readonly checkMs?: number },
  ): Promise<JwtTokens> {
    try {
      const text = await readFile(config.keysFile, "utf8");
      return new JwtTokens(config, { text, logger, checkMs });
    } catch (cause) {
      throw new JwtKeysError(`cannot use ${config.keysFile}: ${messageOf(cause)}`, { cause });
    }
  }

  private constructor(
    { keysFile, issuer, audience }: JwtConfig,
    parts: { readonly text: string; readonly logger: Logger; readonly checkMs: number },
  ) {
    this.#file = keysFile;
    this.#options = {
      requiredClaims: ["exp"],
      ...(issuer !== undefined && { issuer }),
      ...(audience !== "*" && { audience }),
    };
    this.#logger = parts.logger;
    this.#checkMs = parts.checkMs;
    this.#text = parts.text;
    this.#keys = keySetOf(parts.text);
  }

  /** The user and the expiry of a token that {@link verify} has accepted. */
  userOf(token: string): Pick<Verified, "user" | "expiresAt"> | undefined {
    const known = this.#verified.get(token);
    return known !== undefined && Date.now() < known.expiresAt ? known : undefined;
  }

  /** The user that a token names, whether or not it is valid. */
  claimedUser(token: string): string | undefined {
    if (token.split(".").length !== 3) return undefined;
    try {
      const user = this.#verified.get(token)?.user ?? decodeJwt(token)["username"];
      return typeof user === "string" ? user : undefined;
    } catch {
      return undefined;
    }
  }

  /**
   * Resolves when {@link userOf} can tell whose token it is. Returns `undefined` if it was verified
   * a moment ago.
   */
  verify(token: string): Promise<void> | undefined {
    const { verifiedAt = Number.NEGATIVE_INFINITY } = this.#verified.get(token) ?? {};
    return performance.now() - verifiedAt < this.#checkMs ? undefined : this.#verify(token);
  }

  async #verify(token: string): Promise<void> {
    if (performance.now() - this.#readAt >= this.#checkMs) await this.#readKeys();
    const claims = await this.#claimsOf(token).catch(() => undefined);
    const { username, exp = 0 } = claims ?? {};
    this.#verified.delete(token);
    if (typeof username !== "string") return;
    const verifiedAt = performance.now();
    this.#verified.set(token, { user: username, expiresAt: exp * 1000, verifiedAt });
  }

  /** @throws JOSEError */
  async #claimsOf(token: string): Promise<JWTPayload> {
    try {
      return (await jwtVerify(token, this.#keys, this.#options)).payload;
    } catch (error) {
      if (!(error instanceof errors.JWKSMultipleMatchingKeys)) throw error;
      // The token does not name its key.
      for await (const key of error) {
        const verified = await jwtVerify(token, key, this.#options).catch(ignoreSignature);
        if (verified !== undefined) return verified.payload;
      }
      throw error;
    }
  }

  async #readKeys(): Promise<void> {
    // If the volume hangs, each further read would keep another thread.
    this.#readAt = Number.POSITIVE_INFINITY;
    let text = "";
    try {
      text = await readFile(this.#file, "utf8");
      if (text === this.#text) return;
      this.#keys = keySetOf(text);
      this.#logger.info({ keysFile: this.#file }, "reloaded the identity provider's keys");
    } catch (error) {
      if (text === this.#text) return;
      this.#logger.error(
        { keysFile: this.#file, reason: messageOf(error) },
        "the identity provider's new keys are invalid; keeping the old ones",
      );
    } finally {
      this.#readAt = performance.now();
    }
    this.#text = text;
  }
}

function ignoreSignature(failure: unknown): undefined {
  if (codeOf(failure) !== errors.JWSSignatureVerificationFailed.code) throw failure;
}

/** @throws Error if the text is neither a JWK set nor PEM with public keys */
function keySetOf(text: string): JWTVerifyGetKey {
  const set: JSONWebKeySet = text.trimStart().startsWith("{")
    ? JSON.parse(text)
    : {
        keys: (text.match(PUBLIC_KEY) ?? []).map((pem) =>
          createPublicKey(pem).export({ format: "jwk" }),
        ),
      };
  const keys = createLocalJWKSet(set);
  if (set.keys.length === 0) throw new Error("the file contains no public keys");
  if (set.keys.every(({ kid }) => kid !== undefined)) return keys;
  // A token usually has the id of its key, but keys in PEM have no ids. So each key may have signed
  // the token.
  return ({ alg }, token) => keys({ alg }, token);
}
