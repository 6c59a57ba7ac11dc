import type { S3Client, S3ClientConfig, S3ServiceException } from "@aws-sdk/client-s3";

/** Credentials without an expiry time are read again after this time, in ms. */
const REREAD_MS = 30_000;
/** S3 rejects an expired or malformed token with 400, and other wrong credentials with 403. */
const REJECTIONS: readonly (number | undefined)[] = [400, 401, 403];

export type Sdk = typeof import("@aws-sdk/client-s3");

interface Loaded {
  readonly client: S3Client;
  /** Equal for equal credentials and regions. */
  readonly identity: string;
  /** The SDK renews only credentials that have an expiry time. */
  readonly isRenewed: boolean;
}

/**
 * Sends requests with the current credentials. A client of the AWS SDK reads a credentials file
 * only once, so each rotation needs a new client.
 */
export class S3Clients {
  readonly #config: S3ClientConfig;
  #current: Loaded | undefined;
  /**
   * The last one that the server has accepted. The current one may come from a half-written file.
   */
  #accepted: Loaded | undefined;
  #loading: Promise<Loaded> | undefined;
  #rereadAt = 0;
  #sdk: Promise<Sdk> | undefined;

  constructor(config: S3ClientConfig) {
    this.#config = config;
  }

  /**
   * Runs a request. If the server rejects it, repeats it with the credentials that the source has
   * now, then with the last accepted ones.
   *
   * @throws the first failure
   */
  async send<Result>(request: (client: S3Client, sdk: Sdk) => Promise<Result>): Promise<Result> {
    // Loaded with the first request, because most nodes have no target in S3.
    this.#sdk ??= import("@aws-sdk/client-s3");
    const sdk = await this.#sdk;
    const rejections = new Map<Loaded, unknown>();
    const choices = [
      () => this.#unlessDue() ?? this.#reload(sdk),
      () => this.#reload(sdk),
      () => this.#accepted,
    ];
    for (const choose of choices) {
      const loaded = await choose();
      if (loaded === undefined || rejections.has(loaded)) continue;
      try {
        const result = await request(loaded.client, sdk);
        this.#accepted = loaded;
        return result;
      } catch (error) {
        if (!isRejection(error)) throw error;
        rejections.set(loaded, error);
      }
    }
    throw [...rejections.values()][0];
  }

  #unlessDue(): Loaded | undefined {
    const isFresh = this.#current?.isRenewed || performance.now() < this.#rereadAt;
    return isFresh ? this.#current : undefined;
  }

  #reload(sdk: Sdk): Promise<Loaded> {
    this.#loading ??= this.#load(sdk).finally(() => {
      this.#loading = undefined;
      this.#rereadAt = performance.now() + REREAD_MS;
    });
    return this.#loading;
  }

  /**
   * Keeps the current credentials if the source has none, such as while an agent replaces a file.
   */
  async #load(sdk: Sdk): Promise<Loaded> {
    const former = this.#current;
    const client = new sdk.S3Client({
      ...this.#config,
      ...{ ignoreCache: true },
      // All clients share one pool of connections.
      ...(former && { requestHandler: former.client.config.requestHandler }),
    });
    try {
      // The SDK caches the config file, and only the lookup of credentials refreshes it.
      const { accessKeyId, secretAccessKey, sessionToken, expiration } =
        await client.config.credentials();
      const region = await client.config.region();
      const identity = JSON.stringify([accessKeyId, secretAccessKey, sessionToken, region]);
      if (identity === former?.identity) return former;
      this.#current = { client, identity, isRenewed: expiration !== undefined };
      return this.#current;
    } catch (error) {
      if (former === undefined) throw error;
      return former;
    }
  }
}

function isRejection(failure: unknown): boolean {
  const { name, $metadata } = failure as Partial<S3ServiceException>;
  return name === "CredentialsProviderError" || REJECTIONS.includes($metadata?.httpStatusCode);
}
