import { below, SeededRandom } from "@holdfast/base";
import { expect, test } from "vitest";
import { CONTROLLERS, Release } from "./release.ts";
import { runWithInput, show } from "./tools.ts";

const SEED = Number(process.env["HOLDFAST_SEED"] ?? 1);
const STEPS = 25;
/** A pod needs longer to return, so a lost quorum shows as a longer gap between two writes. */
const GAP_MS_MAX = 3_000;

test(`${STEPS} overlapping steps end in the last declared state; seed ${SEED}`, async () => {
  const random = new SeededRandom(SEED);
  const oneOf = <T>(choices: readonly T[]): T => choices[below(random, choices.length)] as T;
  const release = await Release.prepare("random");
  await release.install();
  await release.write("default", "shop");
  const steps = Object.entries({
    "good image": () => release.upgrade(`image.tag=${oneOf(["first", "second"])}`, ""),
    "bad image": () => release.upgrade(`image.tag=${oneOf(["broken", "missing"])}`, ""),
    size: () => release.upgrade(`nodes=${oneOf([3, 5])},image.tag=first`, ""),
    rollback: () => release.helm("rollback holdfast"),
    restart: () => release.kubectl("rollout restart statefulset holdfast"),
    "killed controller": () => release.kubectl(`delete pods ${CONTROLLERS} --force`),
    eviction: () => evict(release, `holdfast-${below(random, 3)}`),
  });

  await release.upgrade("nodes=5", "");
  const unused: typeof steps = [];
  for (let count = 0; count < STEPS; count++) {
    // Each seed takes each kind of step.
    if (unused.length === 0) unused.push(...steps);
    const step = oneOf(unused);
    unused.splice(unused.indexOf(step), 1);
    const [name, take] = step;
    show(`${new Date().toISOString()} ${name}`);
    await take();
    // The next step meets the controller at another point.
    for (let writes = below(random, 8); writes >= 0; writes--) await release.untilMoreWrites();
  }
  const { nodes, image } = JSON.parse(await release.helm("get values holdfast --all -o json"));
  const tag = image.tag === "second" ? "second" : "first";
  if (tag !== image.tag) await release.upgrade(`image.tag=${tag}`, "");

  await release.untilState(nodes, tag);
  await release.expectNoFailedCall();
  await release.expectAllWrites();
  for (const { longestGapMs } of await release.stopWriting())
    expect(longestGapMs).toBeLessThan(GAP_MS_MAX);
});

async function evict({ namespace }: Release, name: string): Promise<void> {
  await runWithInput(
    JSON.stringify({ apiVersion: "policy/v1", kind: "Eviction", metadata: { name } }),
    `kubectl create --raw /api/v1/namespaces/${namespace}/pods/${name}/eviction --filename -`,
  ).catch(({ message }) => expect(message).toMatch(/disruption budget|not found/));
}
