import { randomBytes } from "node:crypto";
import type { Holdfast } from "@holdfast/client";
import { type Cluster, eventually } from "@holdfast/testkit";
import { expect } from "vitest";
import { untilCounts } from "./job-counts.ts";

const JOBS_MAX = 20_000;

/**
 * Adds jobs until the store is full. Checks that a new client can then finish all of them with a
 * small write, and that the store accepts jobs again.
 *
 * @param large jobs of this size come first, and small ones follow until the alarm
 */
export async function fillAndFinishJobs(
  cluster: Cluster,
  large: { readonly count: number; readonly bytes: number },
): Promise<void> {
  await using producer: Holdfast = await cluster.connect({ callTimeoutMs: 30_000 });
  const queue = producer.queue("fill");
  let added = 0;
  const fill = async (): Promise<void> => {
    for (; added < JOBS_MAX; added++)
      await queue.add(randomBytes(added < large.count ? large.bytes : 1).toString("base64"));
  };
  await expect(fill()).rejects.toMatchObject({ code: "NO_SPACE", outcome: "not-applied" });

  await using consumer = await cluster.connect({ callTimeoutMs: 30_000 });
  const rejections: unknown[] = [];
  const chaining = consumer
    .queue("fill")
    .work((job) => job.finish((tx) => tx.queue("next").add(1)), {
      attemptsMax: 1,
      onError: (error) => rejections.push(error),
    });
  await eventually(() => rejections.length > 0);
  // The worker keeps the job for a second, instead of failing on all the others too.
  await queue.counts();
  await chaining.close();
  expect(rejections).toMatchObject([{ code: "NO_SPACE" }]);
  const worker = consumer
    .queue("fill")
    .work((job) => job.finish((tx) => tx.add("finished", 1)), { concurrency: 16 });
  await untilCounts(queue, {});
  await worker.close();

  expect((await consumer.get("finished"))?.json()).toBe(added);
  await eventually(() => queue.add("again"), { within: 30_000, what: "the end of the alarm" });
}
