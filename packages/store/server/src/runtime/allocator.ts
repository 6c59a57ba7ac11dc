/** Parameters of glibc's `mallopt`. */
const M_TRIM_THRESHOLD = -1;
const M_MMAP_THRESHOLD = -3;
const M_ARENA_MAX = -8;
/** The free memory that an arena keeps at its end, and the largest block that it serves. */
const ARENA_BYTES = 2 * 1024 * 1024;

/** glibc's allocator. Node.js has no API for it, and its variables apply only at process start. */
export interface Allocator {
  /** Keeps less free memory. By default each thread has an arena that stays at its largest size. */
  limit(): void;
  /** Returns all free pages to the system. */
  trim(): void;
}

/** Resolves with `undefined` without glibc or the optional package. */
export async function loadAllocator(): Promise<Allocator | undefined> {
  try {
    const libc = (await import("koffi")).default.load("libc.so.6");
    const trim = libc.func("int malloc_trim(size_t)");
    const mallopt = libc.func("int mallopt(int, int)");
    return {
      limit: () => {
        mallopt(M_ARENA_MAX, 1);
        mallopt(M_TRIM_THRESHOLD, ARENA_BYTES);
        mallopt(M_MMAP_THRESHOLD, ARENA_BYTES);
      },
      trim: () => trim(0),
    };
  } catch {
    return undefined;
  }
}
