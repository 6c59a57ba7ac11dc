import type { ComponentType } from "preact";
import type { NodeReport } from "./node-report.ts";
import { ChaosLab } from "./pages/chaos-lab.tsx";
import { Data } from "./pages/data.tsx";
import { Keyspaces } from "./pages/keyspaces.tsx";
import { Overview } from "./pages/overview.tsx";
import { Queues } from "./pages/queues.tsx";
import { Simulator } from "./pages/simulator.tsx";
import { Topology } from "./pages/topology.tsx";

export interface Page {
  /** The address is `/console#/PATH`. */
  readonly path: string;
  readonly title: string;
  /** Not loaded on demand: the node that served the console may be down at the first visit. */
  readonly Content: ComponentType;
  /** Default: always shown. */
  readonly isShown?: (node: NodeReport) => boolean;
}

/** The pages in the order of the navigation. */
export const PAGES: readonly Page[] = [
  {
    path: "overview",
    title: "Overview",
    Content: Overview,
  },
  {
    path: "topology",
    title: "Topology",
    Content: Topology,
  },
  {
    path: "keyspaces",
    title: "Keyspaces",
    Content: Keyspaces,
    isShown: ({ keyspaces }) => keyspaces !== undefined,
  },
  {
    path: "data",
    title: "Data",
    Content: Data,
  },
  {
    path: "queues",
    title: "Queues",
    Content: Queues,
  },
  {
    path: "chaos-lab",
    title: "Chaos lab",
    Content: ChaosLab,
    isShown: ({ hasFaults }) => hasFaults,
  },
  {
    path: "simulator",
    title: "Simulator",
    Content: Simulator,
  },
];
