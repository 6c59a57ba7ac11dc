import { randomBytes, type ScryptOptions, timingSafeEqual } from "node:crypto";
import { Semaphore } from "@holdfast/base";
import { BCRYPT_COST_MAX } from "@holdfast/protocol/commands";
import { OverloadedError } from "@holdfast/replica";
import { bcryptInThread, scryptInThread } from "./hash-thread.ts";

/**
 * The cost of a hash: about 50 ms and 16 MiB. Each hash contains its cost, so that later builds can
 * change it.
 */
const COST = { log2N: 14, r: 8, p: 1 };
const VERSION = 1;
const HEAD_BYTES = 4;
const SALT_BYTES = 16;
const KEY_BYTES = 32;
/** The highest N * r * p of a stored hash: four times that of {@link COST}. */
const SCRYPT_COST_MAX = 524_288;
const BCRYPT_COST = /^\$2[aby]\$(\d\d)\$/;

/** Hashes that may wait in a queue. The queues take turns. */
const WAITING_MAX = 64;
const logins = new Semaphore(1);
/**
 * Of each address, only one login is in the queue `logins`, so that many logins from one address
 * do not delay the others.
 */
const loginsByAddress = new Map<string, Semaphore>();

/**
 * Hashes a password, in another thread. Each keyspace has its own `queue`, so that none can fill
 * that of another.
 */
export async function hashPassword(password: string, queue: Semaphore): Promise<Uint8Array> {
  const head = Uint8Array.of(VERSION, COST.log2N, COST.r, COST.p);
  const salt = randomBytes(SALT_BYTES);
  const key = await enqueue(queue, () => derive(password, salt, COST));
  return Buffer.concat([head, salt, key]);
}

/**
 * Compares the password of a login with a hash: one of {@link hashPassword}, or one of bcrypt from
 * a snapshot of etcd.
 */
export async function matchesHash(
  password: string,
  hash: Uint8Array,
  address: string,
): Promise<boolean> {
  if (!hasAllowedCost(hash)) return compareDummyHash(password, address);
  if (hash[0] !== VERSION) {
    // Users of certificates often have an empty password in etcd. bcrypt treats zero bytes like an
    // empty text.
    if (password === "" || password.startsWith("\0")) return compareDummyHash(password, address);
    const text = Buffer.from(hash).toString();
    return timingSafeEqual(await inTurn(address, () => bcryptInThread(password, text)), hash);
  }
  const [, log2N = 0, r = 0, p = 0] = hash;
  const salt = hash.subarray(HEAD_BYTES, HEAD_BYTES + SALT_BYTES);
  const expected = hash.subarray(HEAD_BYTES + SALT_BYTES);
  const key = await inTurn(address, () => derive(password, salt, { log2N, r, p }));
  return timingSafeEqual(key, expected);
}

/** A restored snapshot may contain any hash, and all keyspaces share one thread for hashes. */
function hasAllowedCost(hash: Uint8Array): boolean {
  const [version, log2N = 0, r = 0, p = 0] = hash;
  if (version !== VERSION)
    return Number(BCRYPT_COST.exec(Buffer.from(hash).toString())?.[1]) <= BCRYPT_COST_MAX;
  // Node replaces a parameter of 0 by its default.
  return Math.min(log2N, r, p) > 0 && 2 ** log2N * r * p <= SCRYPT_COST_MAX;
}

/**
 * Takes as long as the comparison with a real hash, so that the time does not tell whether a user
 * exists.
 */
export async function compareDummyHash(password: string, address: string): Promise<false> {
  await inTurn(address, () => derive(password, new Uint8Array(SALT_BYTES), COST));
  return false;
}

async function inTurn(address: string, job: () => Promise<Buffer>): Promise<Buffer> {
  const ofAddress = loginsByAddress.get(address) ?? new Semaphore(1);
  loginsByAddress.set(address, ofAddress);
  try {
    return await enqueue(ofAddress, () => enqueue(logins, job));
  } finally {
    if (ofAddress.isIdle) loginsByAddress.delete(address);
  }
}

async function enqueue(queue: Semaphore, job: () => Promise<Buffer>): Promise<Buffer> {
  if (queue.waiting >= WAITING_MAX) {
    throw new OverloadedError(`${WAITING_MAX} password hashes are already queued`);
  }
  return queue.run(job);
}

function derive(password: string, salt: Uint8Array, { log2N, r, p }: typeof COST): Promise<Buffer> {
  const options: ScryptOptions = { N: 2 ** log2N, r, p, maxmem: 256 * 2 ** log2N * r };
  // A copy, because the thread would get the whole buffer of which the salt is a part.
  return scryptInThread(password, Uint8Array.from(salt), KEY_BYTES, options);
}
