import type { SVGAttributes, TargetedPointerEvent } from "preact";
import { useRef, useState } from "preact/hooks";
import { type Action, LINKS, type Link, NODE_COUNT } from "./actions.ts";
import { groupOf, isRejection, isResponse, titleOf } from "./describe.ts";
import { CLIENT, type Flight } from "./flight.ts";
import type { SimulatedNode } from "./simulated-node.ts";
import { OPTIONS, type Simulation } from "./simulation.ts";

interface Point {
  readonly x: number;
  readonly y: number;
}

/** Sizes in pixels, so that text stays readable on a phone. */
interface Layout {
  readonly width: number;
  readonly height: number;
  readonly nodeRadius: number;
  readonly clientRadius: number;
  readonly places: readonly Point[];
}

interface StageProps {
  readonly simulation: Simulation;
  readonly time: number;
  readonly width: number;
  readonly act: (...actions: readonly Action[]) => void;
}

/** The nodes, their links and the messages on their way. */
export function Stage({ simulation, time, width, act }: StageProps) {
  const layout = layoutFor(width);
  const { height, places } = layout;
  const [trail, setTrail] = useState<readonly Point[]>([]);
  const isCutting = useRef(false);
  const at = simulation.now;

  const cutAlong = (event: TargetedPointerEvent<SVGSVGElement>): void => {
    const last = trail.at(-1);
    if (!isCutting.current || last === undefined) return;
    const box = event.currentTarget.getBoundingClientRect();
    const point = { x: event.clientX - box.left, y: event.clientY - box.top };
    if (Math.hypot(point.x - last.x, point.y - last.y) < 4) return;
    const crossed = LINKS.filter(
      (link) => !simulation.isCut(link) && crosses([last, point], endsOf(link, places)),
    );
    if (crossed.length > 0) act(...crossed.map((link): Action => ({ at, kind: "cut", link })));
    setTrail([...trail.slice(-12), point]);
  };
  const startTrail = (event: TargetedPointerEvent<SVGSVGElement>): void => {
    if (event.target !== event.currentTarget) return;
    isCutting.current = true;
    const box = event.currentTarget.getBoundingClientRect();
    setTrail([{ x: event.clientX - box.left, y: event.clientY - box.top }]);
  };
  const endTrail = (): void => {
    isCutting.current = false;
    setTrail([]);
  };

  return (
    <svg
      class="stage"
      viewBox={`0 0 ${width} ${height}`}
      width={width}
      height={height}
      aria-label="Five nodes and their links"
      onPointerDown={startTrail}
      onPointerMove={cutAlong}
      onPointerUp={endTrail}
      onPointerLeave={endTrail}
      onPointerCancel={endTrail}
    >
      {LINKS.map((link) => (
        <LinkLine
          key={link.join("-")}
          link={link}
          isCut={simulation.isCut(link)}
          ends={endsOf(link, places)}
          toggle={(kind) => act({ at, kind, link })}
        />
      ))}
      {trail.length > 1 && (
        <polyline class="trail" points={trail.map(({ x, y }) => `${x},${y}`).join(" ")} />
      )}
      <Client simulation={simulation} layout={layout} />
      {simulation.nodes.map((node) => (
        <NodeDisc
          key={node.id}
          node={node}
          time={time}
          place={places[node.id] ?? { x: 0, y: 0 }}
          radius={layout.nodeRadius}
          toggle={(kind) => act({ at, kind, node: node.id })}
        />
      ))}
      {simulation.flights.map((flight) => (
        <Parcel key={flight.key} flight={flight} time={time} layout={layout} />
      ))}
    </svg>
  );
}

function layoutFor(width: number): Layout {
  const nodeRadius = Math.min(46, Math.max(30, width * 0.072));
  const ring = Math.min(width / 2 - nodeRadius - 12, 236);
  const top = nodeRadius + 14;
  const centre = { x: width / 2, y: top + ring };
  const nodes = Array.from({ length: NODE_COUNT }, (_, at) => {
    const angle = (at / NODE_COUNT) * 2 * Math.PI - Math.PI / 2;
    return { x: centre.x + ring * Math.cos(angle), y: centre.y + ring * Math.sin(angle) };
  });
  const bottom = Math.max(...nodes.map(({ y }) => y));
  return {
    width,
    height: Math.round(bottom + nodeRadius + 34),
    nodeRadius,
    clientRadius: Math.min(34, ring * 0.2),
    places: [centre, ...nodes],
  };
}

function endsOf([a, b]: Link, places: readonly Point[]): readonly [Point, Point] {
  return [places[a] ?? { x: 0, y: 0 }, places[b] ?? { x: 0, y: 0 }];
}

/** Whether two line segments cross each other. */
function crosses([a, b]: readonly [Point, Point], [c, d]: readonly [Point, Point]): boolean {
  const side = (p: Point, q: Point, r: Point) =>
    Math.sign((q.x - p.x) * (r.y - p.y) - (q.y - p.y) * (r.x - p.x));
  return side(a, b, c) !== side(a, b, d) && side(c, d, a) !== side(c, d, b);
}

/** A click and the keys Enter and Space do the same. */
function pressable(label: string, press: () => void): SVGAttributes<SVGGElement> {
  return {
    role: "button",
    // Unlike in HTML, the name in SVG must be in lower case.
    tabindex: 0,
    "aria-label": label,
    onClick: press,
    onKeyDown: (event: KeyboardEvent) => {
      if (event.key !== "Enter" && event.key !== " ") return;
      event.preventDefault();
      event.stopPropagation();
      press();
    },
  };
}

function LinkLine(props: {
  readonly link: Link;
  readonly isCut: boolean;
  readonly ends: readonly [Point, Point];
  readonly toggle: (kind: "cut" | "heal") => void;
}) {
  const { link, isCut, ends, toggle } = props;
  const [from, to] = ends;
  const name = `Link between n${link[0]} and n${link[1]}`;
  const label = isCut ? `${name}: cut. Restore it` : `${name}: cut it`;
  const line = { x1: from.x, y1: from.y, x2: to.x, y2: to.y };
  const middle = { x: (from.x + to.x) / 2, y: (from.y + to.y) / 2 };
  return (
    <g
      class={isCut ? "link is-cut" : "link"}
      {...pressable(label, () => toggle(isCut ? "heal" : "cut"))}
    >
      <title>{label}</title>
      <line class="link-target" {...line} />
      <line class="link-line" {...line} />
      {isCut && (
        <g transform={`translate(${middle.x} ${middle.y})`}>
          <circle class="cut-mark" r="9" />
          <path class="cut-cross" d="M-3.5-3.5L3.5 3.5M3.5-3.5L-3.5 3.5" />
        </g>
      )}
    </g>
  );
}

function NodeDisc(props: {
  readonly node: SimulatedNode;
  readonly time: number;
  readonly place: Point;
  readonly radius: number;
  readonly toggle: (kind: "kill" | "start") => void;
}) {
  const { node, time, place, radius, toggle } = props;
  const { status, id } = node;
  const role = status?.role ?? "off";
  const label =
    status === undefined
      ? `n${id} is off. Start it`
      : `n${id}, ${role}, term ${status.term}. Cut its power`;
  return (
    <g
      class={`node is-${role}`}
      transform={`translate(${place.x} ${place.y})`}
      {...pressable(label, () => toggle(status === undefined ? "start" : "kill"))}
    >
      <title>{label}</title>
      <circle class="node-halo" r={radius + 9} />
      <circle class="node-disc" r={radius} />
      {status !== undefined && role !== "leader" && (
        <TimerRing left={node.timeoutAt - time} radius={radius + 5} />
      )}
      <text class="node-name" y="-1">{`n${id}`}</text>
      <text class="node-term" y="15">{`term ${status?.term ?? node.durableTerm}`}</text>
      <g transform={`translate(0 ${radius + 9})`}>
        <rect class="node-tag" x="-38" y="-10" width="76" height="20" rx="10" />
        <text class="node-role" y="4">
          {role === "pre-candidate" ? "candidate?" : role}
        </text>
      </g>
    </g>
  );
}

/** The time until the node starts an election, unless it hears from the leader. */
function TimerRing(props: { readonly left: number; readonly radius: number }) {
  const { left, radius } = props;
  const length = 2 * Math.PI * radius;
  const part = Math.min(1, Math.max(0, left / (2 * OPTIONS.electionTimeoutMs)));
  return (
    <circle
      class="timer-ring"
      r={radius}
      transform="rotate(-90)"
      stroke-dasharray={`${length * part} ${length}`}
    />
  );
}

function Client(props: { readonly simulation: Simulation; readonly layout: Layout }) {
  const { client } = props.simulation;
  const { places, clientRadius } = props.layout;
  const [centre] = places;
  return (
    <g class="client" transform={`translate(${centre?.x ?? 0} ${centre?.y ?? 0})`}>
      <title>
        The client writes one value after another, and notes which ones are acknowledged
      </title>
      <circle class="client-disc" r={clientRadius} />
      <text class="client-name" y="-2">
        client
      </text>
      <text class="client-count" y="12">{`✓ ${client.acknowledged.length}`}</text>
    </g>
  );
}

/** One message on its way. Each direction of a link has its own lane. */
function Parcel(props: {
  readonly flight: Flight;
  readonly time: number;
  readonly layout: Layout;
}) {
  const { flight, time, layout } = props;
  const { from, to, sentAt, arrivesAt, lostAt, content } = flight;
  const { places, nodeRadius, clientRadius } = layout;
  const [start, end] = [places[from], places[to]];
  if (start === undefined || end === undefined) return null;
  const distance = Math.hypot(end.x - start.x, end.y - start.y);
  const [ux, uy] = [(end.x - start.x) / distance, (end.y - start.y) / distance];
  const first = from === CLIENT ? clientRadius : nodeRadius;
  const last = distance - (to === CLIENT ? clientRadius : nodeRadius);
  const shownAt = lostAt === undefined ? time : Math.min(time, lostAt);
  const part = Math.min(1, Math.max(0, (shownAt - sentAt) / (arrivesAt - sentAt)));
  const along = first + (last - first) * part;
  const lane = 5;
  const x = start.x + ux * along - uy * lane;
  const y = start.y + uy * along + ux * lane;
  const isLost = lostAt !== undefined && time >= lostAt;
  const classes = ["parcel", `is-${groupOf(content)}`];
  if (isResponse(content)) classes.push("is-answer");
  if (isRejection(content)) classes.push("is-rejection");
  if (isLost) classes.push("is-lost");
  return (
    <g class={classes.join(" ")} transform={`translate(${x} ${y})`}>
      <title>{titleOf(content)}</title>
      {isLost ? <path d="M-5-5L5 5M5-5L-5 5" /> : <Shape content={content} />}
    </g>
  );
}

function Shape({ content }: { readonly content: Flight["content"] }) {
  const group = groupOf(content);
  if (group === "heartbeat") return <circle r="3.5" />;
  if (group === "entries") return <rect x="-5.5" y="-5.5" width="11" height="11" rx="2.5" />;
  return <circle r="6" />;
}
