import { AsyncLocalStorage } from "node:async_hooks";
import type { ChildProcess } from "node:child_process";
import { subscribe } from "node:diagnostics_channel";
import type { EventEmitter } from "node:events";
import type { FunctionTracker, RunningFunction } from "../core/functions/running-function.ts";

/** One function in an asynchronous context. */
interface Slot {
  readonly running: RunningFunction;
  /** The context descends from an event of a resource that the function has only created. */
  readonly isShared: boolean;
}

/**
 * The channels on which Node announces long-lived resources, and the message field that has each.
 * See "Built-in Channels" in the documentation of `node:diagnostics_channel`.
 */
const RESOURCE_CHANNELS = {
  child_process: "process",
  "net.client.socket": "socket",
  "net.server.socket": "socket",
  "tracing:net.server.listen:asyncStart": "server",
  "udp.socket": "socket",
  worker_threads: "worker",
} as const;

const NONE: readonly never[] = [];
const storage = new AsyncLocalStorage<readonly Slot[]>();
const sharedResources = new WeakSet<EventEmitter>();
let isSubscribed = false;

function slots(): readonly Slot[] {
  const all = storage.getStore() ?? NONE;
  return all.every(isBinding) ? all : all.filter(isBinding);
}

function sharedSlots(): readonly Slot[] {
  return slots().map(({ running }) => ({ running, isShared: true }));
}

function isBinding({ running: { phase }, isShared }: Slot): boolean {
  return isShared ? phase === "running" : phase !== "succeeded";
}

/**
 * Node runs all callbacks of a resource in the context that created it. Without this, a connection
 * pool that a failed function happened to open could never lead to a write again.
 */
function shareEvents(resource: EventEmitter): void {
  if (sharedResources.has(resource)) return;
  sharedResources.add(resource);
  const { emit } = resource;
  resource.emit = (...event) => storage.run(sharedSlots(), () => emit.apply(resource, event));
  // No channel announces the pipes of a child process, and they do not exist yet.
  resource.once("spawn", () => {
    for (const pipe of (resource as ChildProcess).stdio) if (pipe) shareEvents(pipe);
  });
}

function subscribeToResources(): void {
  isSubscribed = true;
  for (const [channel, field] of Object.entries(RESOURCE_CHANNELS))
    subscribe(channel, (message) => {
      if (slots().length > 0) shareEvents((message as Record<typeof field, EventEmitter>)[field]);
    });
}

/** Follows the functions of all clients across asynchronous calls (decision 77). */
export const FUNCTION_TRACKER: FunctionTracker = {
  enclosing() {
    const all = slots();
    return all.length === 0 ? NONE : all.map(({ running }) => running);
  },
  run(running, start) {
    if (!isSubscribed) subscribeToResources();
    return storage.run([...slots(), { running, isShared: false }], start);
  },
  outside: (start) => (storage.getStore() === undefined ? start() : storage.run(NONE, start)),
  bind(listener) {
    const bound = slots();
    return (event) => storage.run(bound, listener, event);
  },
  share() {
    const shared = sharedSlots();
    if (shared.length === 0) return FUNCTION_TRACKER.outside;
    return (emit) => storage.run(shared, emit);
  },
};
