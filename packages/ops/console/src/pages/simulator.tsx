import { useEffect, useReducer, useRef, useState } from "preact/hooks";
import {
  type Action,
  formatRun,
  LINKS,
  parseRun,
  RUN_MS_MAX,
  type Run,
} from "../simulator/actions.ts";
import { HappeningList } from "../simulator/happening-list.tsx";
import { NodeLogs } from "../simulator/node-logs.tsx";
import { Player, SLOWDOWNS } from "../simulator/player.ts";
import { Stage } from "../simulator/stage.tsx";
import { STORIES } from "../simulator/stories.ts";
import { verdictOf } from "../simulator/verdict.ts";
import { countLost } from "../simulator/writing-client.ts";
import { StateIcon } from "../state-icon.tsx";

const FIRST_RUN: Run = { seed: 186, actions: [] };
const SEEDS = 1_000;
/** How far the slider reaches beyond the latest shown moment. */
const SKIP_MS = 1_000;

/**
 * Five production Raft cores in the page, which the user can break. The address contains the run,
 * with what the user did.
 */
export function Simulator() {
  const [player, setPlayer] = useState(() => playerFor(location.hash));
  const open = (hash: string): void => setPlayer(playerFor(hash));
  useEffect(() => {
    const follow = (): void => open(location.hash);
    addEventListener("hashchange", follow);
    return () => removeEventListener("hashchange", follow);
  }, []);
  return player === undefined ? (
    <p class="card empty" role="alert">
      This link is not valid, so its run cannot be played. <a href="#/simulator">Start a new run</a>
    </p>
  ) : (
    <PlayedRun player={player} open={open} />
  );
}

function PlayedRun(props: { readonly player: Player; readonly open: (hash: string) => void }) {
  const { player, open } = props;
  const redraw = usePlaying(player);
  const act = (...actions: readonly Action[]): void => {
    player.act(...actions);
    history.replaceState(null, "", addressOf(formatRun(player.simulation)));
    redraw();
  };
  const { simulation } = player;
  const story = STORIES.find((one) => one.query === formatRun(simulation));

  return (
    <div class="simulator">
      <header class="simulator-intro">
        <h1>Break it yourself</h1>
        <p>
          These five nodes run Holdfast’s real consensus code, in this page. <b>Click a node</b> to
          cut its power. <b>Click a link, or swipe across several,</b> to cut them. No acknowledged
          write may ever be lost.
        </p>
      </header>
      <nav class="stories" aria-label="Prepared runs">
        {STORIES.map(({ title, query: link }) => (
          <a
            key={title}
            href={addressOf(link)}
            aria-current={story?.title === title ? "true" : undefined}
            // The address does not change when the same story is to begin again.
            onClick={() => open(addressOf(link))}
          >
            {title}
          </a>
        ))}
        <button
          type="button"
          onClick={() => {
            location.hash = addressOf(`seed=${1 + Math.floor(Math.random() * SEEDS)}`);
          }}
        >
          New run
        </button>
      </nav>
      {story !== undefined && <p class="story-text">{story.text}</p>}
      <div class="simulator-columns">
        <section class="card simulator-stage" aria-label="The cluster">
          <SizedStage player={player} act={act} />
          <Legend />
          <Controls player={player} redraw={redraw} act={act} />
        </section>
        <section class="simulator-facts" aria-label="What happens">
          <Safety player={player} />
          <NodeLogs simulation={simulation} />
          <HappeningList happenings={simulation.happenings} />
        </section>
      </div>
    </div>
  );
}

function addressOf(query: string): string {
  return `#/simulator?${query}`;
}

/** Returns `undefined` if the link is not valid. */
function playerFor(hash: string): Player | undefined {
  const [, query] = hash.split("?");
  const run = query === undefined ? FIRST_RUN : parseRun(query);
  if (run === undefined) return undefined;
  const player = new Player(run);
  if (matchMedia("(prefers-reduced-motion: reduce)").matches) player.isPlaying = false;
  return player;
}

/** Draws each frame while the run plays. Returns a function that draws once. */
function usePlaying(player: Player): () => void {
  const [, redraw] = useReducer<number, void>((count) => count + 1, 0);
  useEffect(() => {
    let before = performance.now();
    let frame = requestAnimationFrame(function next(now) {
      if (player.isPlaying) {
        player.play(now - before);
        redraw();
      }
      before = now;
      frame = requestAnimationFrame(next);
    });
    return () => cancelAnimationFrame(frame);
  }, [player]);
  return redraw;
}

function SizedStage(props: {
  readonly player: Player;
  readonly act: (...actions: readonly Action[]) => void;
}) {
  const { player, act } = props;
  const frame = useRef<HTMLDivElement>(null);
  const [width, setWidth] = useState(0);
  useEffect(() => {
    if (frame.current === null) return undefined;
    const observer = new ResizeObserver(([entry]) => {
      if (entry !== undefined) setWidth(Math.floor(entry.contentRect.width));
    });
    observer.observe(frame.current);
    return () => observer.disconnect();
  }, []);
  return (
    <div ref={frame}>
      {width > 0 && (
        <Stage simulation={player.simulation} time={player.time} width={width} act={act} />
      )}
    </div>
  );
}

function Safety({ player }: { readonly player: Player }) {
  const { client, nodes } = player.simulation;
  const { isServing, headline, detail } = verdictOf(player.simulation);
  const lost = countLost(client.acknowledged, nodes);
  return (
    <>
      <div class="card tally" role="status">
        <StateIcon state={isServing ? "good" : "warning"} />
        <div>
          <strong>{headline}</strong>
          <p>{detail}</p>
        </div>
      </div>
      <div class="card tally">
        <StateIcon state={lost === 0 ? "good" : "bad"} />
        <div>
          <strong>Acknowledged writes lost: {lost}</strong>
          <p>
            {client.acknowledged.length} acknowledged, each found on at least three of the five
            disks.
            {client.unanswered > 0 && ` ${client.unanswered} got no response.`}
          </p>
        </div>
      </div>
    </>
  );
}

function Legend() {
  const rows = [
    ["is-write", "write"],
    ["is-entries", "log entries"],
    ["is-heartbeat", "heartbeat"],
    ["is-vote", "vote"],
  ] as const;
  return (
    <p class="legend">
      {rows.map(([name, text]) => (
        <span key={name}>
          <svg width="14" height="14" viewBox="-7 -7 14 14" aria-hidden="true">
            <g class={`parcel ${name}`}>
              {name === "is-entries" ? (
                <rect x="-5" y="-5" width="10" height="10" rx="2.5" />
              ) : (
                <circle r={name === "is-heartbeat" ? 3.5 : 5.5} />
              )}
            </g>
          </svg>
          {text}
        </span>
      ))}
      <span>
        <svg width="14" height="14" viewBox="-7 -7 14 14" aria-hidden="true">
          <g class="parcel is-answer">
            <circle r="5" />
          </g>
        </svg>
        hollow: the response
      </span>
    </p>
  );
}

function Controls(props: {
  readonly player: Player;
  readonly redraw: () => void;
  readonly act: (...actions: readonly Action[]) => void;
}) {
  const { player, redraw, act } = props;
  const { simulation } = player;
  const cuts = LINKS.filter((link) => simulation.isCut(link));
  const off = simulation.nodes.filter(({ status }) => status === undefined);
  const change = (work: () => void) => () => {
    work();
    redraw();
  };
  const repairAll = (): void => {
    const at = simulation.now;
    act(
      ...cuts.map((link): Action => ({ at, kind: "heal", link })),
      ...off.map(({ id }): Action => ({ at, kind: "start", node: id })),
    );
  };
  return (
    <div class="controls">
      <button
        type="button"
        disabled={player.isOver}
        onClick={change(() => {
          player.isPlaying = !player.isPlaying;
        })}
      >
        {player.isPlaying ? "Pause" : "Play"}
      </button>
      <button
        type="button"
        class="quiet"
        disabled={player.isOver}
        onClick={change(() => player.step())}
      >
        Next event
      </button>
      <button
        type="button"
        class="quiet"
        disabled={cuts.length + off.length === 0}
        onClick={repairAll}
      >
        Repair all
      </button>
      <label>
        Speed
        <select
          value={player.slowdown}
          onChange={(event) => {
            player.slowdown = Number(event.currentTarget.value);
          }}
        >
          {SLOWDOWNS.map((slowdown) => (
            <option key={slowdown} value={slowdown}>{`${slowdown} × slower`}</option>
          ))}
        </select>
      </label>
      <CopyLink />
      {!player.mayAct && <strong>This run has ended. Start a new one.</strong>}
      <label class="time">
        <span>{`${(player.time / 1000).toFixed(2)} s`}</span>
        <input
          type="range"
          aria-label="Timeline position"
          min="0"
          max={Math.min(RUN_MS_MAX, Math.ceil(player.furthest) + SKIP_MS)}
          value={player.time}
          onInput={(event) => {
            player.isPlaying = false;
            player.goTo(Math.min(RUN_MS_MAX, Number(event.currentTarget.value)));
            redraw();
          }}
        />
      </label>
    </div>
  );
}

/** The address contains the seed and everything that the user did. */
function CopyLink() {
  const [isCopied, setCopied] = useState(false);
  const copy = async (): Promise<void> => {
    await navigator.clipboard.writeText(location.href);
    setCopied(true);
    setTimeout(() => setCopied(false), 2000);
  };
  return (
    <button
      type="button"
      class="quiet"
      onClick={() => copy().catch(() => prompt("The link", location.href))}
    >
      {isCopied ? "Copied" : "Copy link"}
    </button>
  );
}
