import { describeBudget, type PracticeLine } from "../practice.ts";
import { escaped, faultChart } from "./fault-chart.ts";

/**
 * Returns an HTML page without external files: verdict, measured values and charts of each
 * practice, or of one chaos scenario.
 */
export function resultPage(result: {
  readonly title: string;
  /** The command that repeats the run. */
  readonly command: string;
  readonly lines: readonly PracticeLine[];
}): string {
  const { title, command, lines } = result;
  const verdicts = ["PASS", "FAIL"] as const;
  const totals = verdicts
    .map((verdict) => [verdict, lines.filter((line) => line.verdict === verdict).length] as const)
    .filter(([, number]) => number > 0)
    .map(([verdict, number]) => `<span class="${classOf(verdict)}">${number} ${verdict}</span>`);
  return `<!doctype html>
<html lang="en">
<meta charset="utf-8">
<meta name="viewport" content="width=device-width">
<title>Holdfast: ${escaped(title)}</title>
<style>${STYLE}</style>
<h1>${escaped(title)}</h1>
<p class="totals">${totals.join(" ")}</p>
<p class="note">Each dot is a write: its time on the horizontal axis, its duration on the vertical one. Shaded areas are faults. Below: the role of each node.<br>
Repeat this run with <code>${escaped(command)}</code></p>
${lines.map(section).join("\n")}
</html>
`;
}

function section({ practice, verdict, shown, failure }: PracticeLine): string {
  const heading = `<h2><span class="${classOf(verdict)}">${verdict}</span> ${escaped(practice)}</h2>`;
  if (shown === undefined)
    return `<section>${heading}${failure === undefined ? "" : `<pre>${escaped(failure)}</pre>`}</section>`;
  const { did, found, budgets, outcomes } = shown;
  const violations = outcomes.flatMap(({ violation }) => violation ?? []);
  return `<section>${heading}
<p>${escaped(did)}</p>
${[found, ...budgets.map(describeBudget)].map((text) => `<p class="found">${escaped(text)}</p>`).join("\n")}
${violations.map((text) => `<pre>${escaped(text)}</pre>`).join("")}
${outcomes.map(faultChart).join("\n")}
</section>`;
}

function classOf(verdict: PracticeLine["verdict"]): string {
  return verdict.toLowerCase();
}

const STYLE = `
:root { color-scheme: light dark; --page: #fcfcfb; --text: #1a1a19; --faint: #5f5e59; --grid: #e3e2dd; --good: #1b7f4b; --bad: #c2321d; --write: #2a78d6; --fault: #c9501f; --leader: #2a78d6; --follower: #b9d3f1; --learner: #d9d2ee; }
@media (prefers-color-scheme: dark) {
  :root { --page: #1a1a19; --text: #f4f3ef; --faint: #b3b1a9; --grid: #3a3936; --good: #4cc38a; --bad: #ff8f7a; --write: #5ba0f2; --fault: #ef8354; --leader: #5ba0f2; --follower: #2f4a68; --learner: #4b4468; }
}
body { margin: 2rem auto; padding: 0 1rem; max-width: 70rem; background: var(--page); color: var(--text); font: 1rem/1.5 system-ui, sans-serif; }
h1 { font-size: 1.5rem; margin: 0; }
h1::first-letter { text-transform: uppercase; }
h2 { font-size: 1.1rem; margin: 0; }
section { border-top: 1px solid var(--grid); padding: 1.25rem 0; }
section p { margin: 0.25rem 0; }
section p::first-letter { text-transform: uppercase; }
.found { color: var(--faint); }
pre { overflow-x: auto; }
.totals span { margin-right: 1rem; font-weight: 600; }
.pass { color: var(--good); }
.fail { color: var(--bad); }
.note { color: var(--faint); font-size: 0.875rem; }
svg { width: 100%; height: auto; display: block; }
svg text { fill: var(--faint); font-size: 12px; }
.grid { stroke: var(--grid); }
.end { text-anchor: end; }
.middle { text-anchor: middle; }
.write { fill: var(--write); }
.failed { fill: var(--bad); }
.fault { fill: var(--fault); opacity: 0.15; }
svg .fault-name { fill: var(--fault); }
.leader { fill: var(--leader); }
.follower { fill: var(--follower); }
.learner { fill: var(--learner); }
.down { fill: none; stroke: var(--bad); stroke-dasharray: 3 3; }
.legend { color: var(--faint); font-size: 0.875rem; }
`;
