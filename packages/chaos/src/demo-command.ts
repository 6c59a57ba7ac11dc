import { flashSale } from "./demos/flash-sale.ts";
import { ledger } from "./demos/ledger.ts";
import { sessions } from "./demos/sessions.ts";
import { tenants } from "./demos/tenants.ts";
import { describeBudget, hasPassed, type Practice } from "./practice.ts";

/** The demos by name. `holdfast resilience` runs them, too. */
const DEMOS: Readonly<Record<string, Practice["run"]>> = {
  "flash-sale": flashSale,
  ledger,
  tenants,
  sessions,
};

/**
 * `holdfast chaos demo`: runs one demo and prints what happens. Returns the exit status: 1 if its
 * result was wrong or too slow.
 */
export async function demoCommand(name: string): Promise<number> {
  const startedAt = performance.now();
  const print = (line: string): void => {
    const seconds = ((performance.now() - startedAt) / 1000).toFixed(1).padStart(6);
    process.stdout.write(`${seconds} s  ${line}\n`);
  };
  print("start three nodes");
  const shown = (await DEMOS[name]?.(print)) ?? unknownDemo(name);
  process.stdout.write(
    `\n${[shown.did, shown.found, ...shown.budgets.map(describeBudget)].join("\n")}\n`,
  );
  process.stdout.write(hasPassed(shown) ? "PASS\n" : "FAIL\n");
  return hasPassed(shown) ? 0 : 1;
}

function unknownDemo(name: string): never {
  throw new Error(`there is no demo ${name}; there are ${Object.keys(DEMOS).join(", ")}`);
}
