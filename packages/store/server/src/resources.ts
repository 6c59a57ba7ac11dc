interface Resource {
  close(): void | Promise<void>;
}

/** What a process has opened. `AsyncDisposableStack` would hide failures in a `SuppressedError`. */
export class Resources {
  readonly #open: Resource[] = [];

  add<Added extends Resource | undefined>(resource: Added): Added {
    if (resource !== undefined) this.#open.push(resource);
    return resource;
  }

  /**
   * Closes all in reverse order, and then rejects with the first failure. So a failed write keeps
   * no port or lock.
   */
  async close(): Promise<void> {
    const failures: unknown[] = [];
    for (const resource of this.#open.splice(0).reverse()) {
      try {
        await resource.close();
      } catch (error) {
        failures.push(error);
      }
    }
    if (failures.length > 0) throw failures[0];
  }
}
