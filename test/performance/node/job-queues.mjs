// The same job queue on each store. `work` starts one worker, and returns a function that stops it.
// `left` counts the jobs that have not ended. Only Holdfast has groups, and `finish` with a write.

/** Each worker of the other queues has its own connection, too. */
export function holdfastQueue(store, name) {
  const queue = store.queue(name);
  return {
    add: (job, group) => queue.add(job, { group }),
    work(handle, { concurrency, writes }) {
      const finish = (job) => {
        handle(job.payload);
        return job.finish((tx) => tx.put(`done.${job.payload.id}`, "yes"));
      };
      const worker = queue.work(writes ? finish : (job) => handle(job.payload), { concurrency });
      return () => worker.close();
    },
    left: async () => Object.values(await queue.counts()).reduce((sum, count) => sum + count),
  };
}

/** Valkey syncs each job on the primary only, so a failover may lose some. */
export function bullQueue({ Queue, Worker }, address, name) {
  const [host, port] = address.split(":");
  const connection = { host, port: Number(port) };
  let queue;
  const open = () =>
    (queue ??= new Queue(name, { connection, defaultJobOptions: { removeOnComplete: true } }));
  return {
    add: (job) => open().add("job", job),
    work(handle, { concurrency }) {
      const worker = new Worker(name, async (job) => handle(job.data), { connection, concurrency });
      return () => worker.close();
    },
    left: () => open().getJobCountByTypes("wait", "active"),
    close: () => queue?.close(),
  };
}

/** Three synced replicas. A worker does not wait for its acknowledgements. */
export function jetStreamQueue({ jetstream, jetstreamManager }, connection, name) {
  const client = jetstream(connection, { timeout: 30_000 });
  const streams = async () => (await jetstreamManager(connection, { timeout: 30_000 })).streams;
  return {
    async create() {
      await (await streams()).add({
        name,
        subjects: [name],
        retention: "workqueue",
        num_replicas: 3,
      });
      const { consumers } = await jetstreamManager(connection, { timeout: 30_000 });
      await consumers.add(name, { durable_name: "workers", ack_policy: "explicit" });
    },
    add: (job) => client.publish(name, JSON.stringify(job)),
    async work(handle, { concurrency }) {
      const callback = (message) => {
        handle(message.json());
        message.ack();
      };
      const consumer = await client.consumers.get(name, "workers");
      const messages = await consumer.consume({ max_messages: 2 * concurrency, callback });
      return () => messages.close();
    },
    left: async () => (await (await streams()).info(name)).state.messages,
    remove: async () => (await streams()).delete(name),
  };
}
