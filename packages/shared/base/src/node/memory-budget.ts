import { TooLittleMemoryError } from "../memory-user.ts";
import { availableBytes, textIfReadable } from "./memory-limit.ts";
import { MEMORY_SHARES, type MemoryPool } from "./memory-shares.ts";

const MIB = 1024 * 1024;
/** The smallest budget that a node accepts. */
const BUDGET_BYTES_MIN = 256 * MIB;
/** What Node.js, the program and its heap need before the first request. */
const PROGRAM_BYTES = 128 * MIB;
/** With this much for data, caches and queues have their default sizes. */
const AMPLE_BYTES = 1024 * MIB;
/**
 * The memory for data must hold the largest request this many times: in copies, in queues, and as
 * garbage.
 */
const REQUESTS_MIN = 64;
/** The memory for each replica. While it catches up, it holds several of the largest entries. */
const REPLICA_BYTES = 10 * MIB;
/** The share of the memory for data by which old data may exceed the limit of one write. */
const EXCESS_SHARE = 1 / 4;

/** The memory of a node, from which its caches and queues derive their sizes (decision 79). */
export class MemoryBudget {
  readonly bytes: number;
  /** The limit of the whole process, with the application of an embedded member. */
  readonly processBytes: number;
  readonly #dataBytes: number;
  /** The memory for data if `limits.memoryBytes` were not set. */
  readonly #dataBytesMax: number;
  readonly #isConfigured: boolean;

  /**
   * @param configured `limits.memoryBytes`; 0 if it is not set.
   * @param isEmbedded Whether an application needs half of the machine's memory.
   */
  constructor(configured = 0, isEmbedded = false, available: number = availableBytes()) {
    const share = isEmbedded ? Math.max(Math.floor(available / 2), BUDGET_BYTES_MIN) : available;
    this.bytes = Math.min(configured || share, available);
    this.processBytes = isEmbedded ? available : this.bytes;
    this.#isConfigured = this.bytes < available && configured > 0;
    this.#dataBytes = Math.max(this.bytes, BUDGET_BYTES_MIN) - PROGRAM_BYTES;
    this.#dataBytesMax = Math.max(share, this.bytes, BUDGET_BYTES_MIN) - PROGRAM_BYTES;
  }

  /** The factor for the default sizes of caches and queues, at most 1. */
  get scale(): number {
    return Math.min(1, this.#dataBytes / AMPLE_BYTES);
  }

  get replicasMax(): number {
    return Math.floor(this.#dataBytes / REPLICA_BYTES);
  }

  /**
   * The most memory for a write, and for leases and sessions, from before the cluster knew this
   * budget. Such data may exceed a configured budget, but not the memory of the container.
   */
  get heldBytesMax(): number {
    return (
      partOf("appliedWrite", this.#dataBytesMax) + Math.floor(EXCESS_SHARE * this.#dataBytesMax)
    );
  }

  scaled(size: number): number {
    return Math.floor(size * this.scale);
  }

  /** The size of a pool: its share of the memory for data, up to its default on large machines. */
  part(pool: MemoryPool, bytesMax: number = Number.POSITIVE_INFINITY): number {
    return Math.min(partOf(pool, this.#dataBytes), bytesMax);
  }

  /**
   * The resident memory of the process. On Linux it excludes LevelDB's mapped files, which the
   * kernel can drop.
   */
  usedBytes(): number {
    const kibibytes = /^RssAnon:\s*(\d+)/m.exec(textIfReadable("/proc/self/status"))?.[1];
    return 1024 * Number(kibibytes) || process.memoryUsage.rss();
  }

  /**
   * @param isInMemory Whether the store keeps all its data in memory. No budget can limit such a
   * store, so it needs no minimum. But its queues, which follow the budget, must hold a request.
   * @throws TooLittleMemoryError
   */
  check(
    { clients }: { readonly clients?: { readonly requestBytesMax?: number } | undefined },
    isInMemory = false,
  ): void {
    const needed = Math.max(
      BUDGET_BYTES_MIN,
      PROGRAM_BYTES + REQUESTS_MIN * (clients?.requestBytesMax ?? 0),
    );
    if (this.bytes >= needed || (isInMemory && needed === BUDGET_BYTES_MIN)) return;
    const limit = this.#isConfigured ? "limits.memoryBytes" : "its container's memory limit";
    const otherwise =
      needed > BUDGET_BYTES_MIN ? ", or lower clients.requestBytesMax (--max-request-bytes)" : "";
    throw new TooLittleMemoryError(
      `the node has ${Math.floor(this.bytes / MIB)} MiB of memory, but requires ${Math.ceil(needed / MIB)} MiB under load: raise ${limit}${otherwise}`,
    );
  }
}

function partOf(pool: MemoryPool, dataBytes: number): number {
  const { share, ampleShare = 0 } = MEMORY_SHARES[pool];
  return Math.floor(Math.max(share, Math.min(1, dataBytes / AMPLE_BYTES) * ampleShare) * dataBytes);
}
