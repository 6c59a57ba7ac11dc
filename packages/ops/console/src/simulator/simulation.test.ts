import { below, SeededRandom } from "@holdfast/base";
import { describe, expect, it } from "vitest";
import { type Action, formatRun, LINKS, parseRun, type Run } from "./actions.ts";
import { Player } from "./player.ts";
import { Simulation } from "./simulation.ts";
import { STORIES } from "./stories.ts";
import { verdictOf } from "./verdict.ts";
import { countLost } from "./writing-client.ts";

describe("the simulator of the console", () => {
  it.each(STORIES)("tells the story “$title”", ({ query }) => {
    const simulation = play(runOf(query), 5_000);
    expect(simulation.happenings.map(({ text }) => text)).toMatchSnapshot();
    expect(verdictOf(simulation).isServing).toBe(true);
    expect(countLost(simulation.client.acknowledged, simulation.nodes)).toBe(0);
  });

  it("repeats what a user did when another browser opens the link", () => {
    const player = new Player({ seed: 7, actions: [] });
    const playFor = (frames: number) => {
      for (let frame = 0; frame < frames; frame++) player.play(16.7);
    };
    playFor(500);
    const { now: at, leader } = player.simulation;
    player.act({ at, kind: "kill", node: leader?.id ?? 0 }, { at, kind: "cut", link: [1, 2] });
    playFor(900);
    player.act({ at: player.simulation.now, kind: "heal", link: [1, 2] });
    playFor(300);

    const { simulation } = player;
    const repeated = play(runOf(formatRun(simulation)), simulation.now);
    expect(repeated.happenings).toEqual(simulation.happenings);
    expect(repeated.client.acknowledged).toEqual(simulation.client.acknowledged);
    expect(simulation.client.acknowledged.length).toBeGreaterThan(0);

    player.goTo(400);
    expect(player.simulation.now).toBe(400);
    player.goTo(simulation.now);
    expect(player.simulation.happenings).toEqual(simulation.happenings);
  });

  it("loses no acknowledged write, whatever the user does", () => {
    for (let seed = 1; seed <= 30; seed++) {
      const simulation = play({ seed, actions: randomActions(seed) }, 12_000);
      const { acknowledged } = simulation.client;
      expect(countLost(acknowledged, simulation.nodes), `seed ${seed}`).toBe(0);
      expect(acknowledged.length, `seed ${seed}`).toBeGreaterThan(0);
    }
  });

  it("notices acknowledged writes that a majority of the disks has lost", () => {
    const { client, nodes } = play({ seed: 7, actions: [] }, 2_000);
    const before = client.acknowledged.length;
    for (const { disk } of nodes.slice(0, 2)) disk.length = 0;
    expect(countLost(client.acknowledged, nodes)).toBe(0);
    for (const { disk } of nodes.slice(0, 3)) disk.length = 0;
    expect(countLost(client.acknowledged, nodes)).toBe(before);
  });

  it("rejects links that are no run", () => {
    expect(parseRun("seed=7&do=900-kill-3,1200-cut-1-2")?.actions).toHaveLength(2);
    for (const query of [
      "seed=-1",
      "seed=x",
      "seed=",
      "sed=7",
      "seed=7&d",
      "seed=7&do=",
      "seed=7&amp;do=900-kill-1",
      "seed=7&do=900-kill-6",
      "seed=7&do=900-kill-1-2",
      "seed=7&do=900-cut-2-1",
      "seed=7&do=900-explode-1",
      "seed=7&do=900-kill-1,800-start-1",
      "seed=7&do=999999999-kill-1",
      `seed=7&do=${Array.from({ length: 201 }, () => "900-kill-1").join(",")}`,
    ]) {
      expect(parseRun(query), query).toBeUndefined();
    }
  });
});

function runOf(query: string): Run {
  const run = parseRun(query);
  if (run === undefined) throw new Error(`${query} is no run`);
  return run;
}

function play(run: Run, until: number): Simulation {
  const simulation = new Simulation(run);
  simulation.advanceTo(until);
  return simulation;
}

function randomActions(seed: number): readonly Action[] {
  const random = new SeededRandom(seed);
  return Array.from({ length: 60 }, (_, count): Action => {
    const at = 500 + count * 180;
    const link = LINKS[below(random, LINKS.length)] ?? [1, 2];
    const node = 1 + below(random, 5);
    const kinds = ["kill", "start", "start", "cut", "heal", "heal"] as const;
    const kind = kinds[below(random, kinds.length)] ?? "start";
    return kind === "kill" || kind === "start" ? { at, kind, node } : { at, kind, link };
  });
}
