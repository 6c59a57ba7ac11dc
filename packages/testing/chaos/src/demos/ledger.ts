import { type Holdfast, OutOfBoundsError } from "@holdfast/client";
import { startCluster } from "@holdfast/testkit";
import { count, type Shown } from "../practice.ts";
import { killLeadersDuring } from "./faults-meanwhile.ts";

const ACCOUNTS = 50;
const BALANCE = 1000;
const TELLERS = 20;
const RUNS_MS = 8000;
const LIMIT_MS = 60_000;
const AMOUNT_MAX = 50;

/**
 * Tellers transfer money between accounts while leaders die, and an auditor adds up all balances at
 * single revisions. In the end, each balance must be the sum of the confirmed transfers.
 */
export async function ledger(print: (line: string) => void): Promise<Shown> {
  await using cluster = await startCluster();
  await using client = await cluster.connect({ callTimeoutMs: LIMIT_MS });
  const expected = new Array<number>(ACCOUNTS).fill(BALANCE);
  await Promise.all(expected.map((balance, account) => client.put(key(account), String(balance))));
  print(`${ACCOUNTS} accounts, ${TELLERS} tellers`);

  const endsAt = performance.now() + RUNS_MS;
  let transfers = 0;
  const teller = async (): Promise<void> => {
    while (performance.now() < endsAt) {
      const [from, to] = twoAccounts();
      const amount = 1 + Math.floor(Math.random() * AMOUNT_MAX);
      if (!(await transfer(client, { from, to, amount }))) continue;
      expected[from] = (expected[from] ?? 0) - amount;
      expected[to] = (expected[to] ?? 0) + amount;
      transfers += 1;
    }
  };
  let [audits, wrongSums] = [0, 0];
  const auditor = async (): Promise<void> => {
    while (performance.now() < endsAt) {
      const { entries } = await client.range({ prefix: "accounts/" });
      const sum = entries.reduce((total, entry) => total + Number(entry.text()), 0);
      audits += 1;
      if (sum !== ACCOUNTS * BALANCE) wrongSums += 1;
    }
  };
  const work = Promise.all([auditor(), ...Array.from({ length: TELLERS }, teller)]);
  const { killed } = await killLeadersDuring(cluster, work, print);

  const balances = await Promise.all(expected.map((_, account) => client.get(key(account))));
  const differing = expected.filter(
    (balance, account) => Number(balances[account]?.text()) !== balance,
  );
  const { count: lines } = await client.range({ prefix: "ledger/" }, { countOnly: true });
  return {
    did: `${TELLERS} tellers transfer money while ${killed} leaders are killed`,
    found: `${count(transfers)} transfers in ${count(lines)} ledger lines; ${wrongSums} of ${count(audits)} audits found an incorrect total; ${differing.length} of ${ACCOUNTS} balances differ from the confirmed transfers`,
    isCorrect:
      Math.min(killed, transfers, audits) > 0 &&
      lines === transfers &&
      wrongSums === 0 &&
      differing.length === 0,
    budgets: [],
    outcomes: [],
  };
}

/** Returns whether the money was moved: not if the balance is too low. */
async function transfer(
  client: Holdfast,
  { from, to, amount }: { readonly from: number; readonly to: number; readonly amount: number },
): Promise<boolean> {
  try {
    await client.transaction((tx) => {
      tx.add(key(from), -amount, { min: 0 });
      tx.add(key(to), amount);
      tx.append("ledger/", `${from} pays ${amount} to ${to}`);
    });
    return true;
  } catch (error) {
    if (error instanceof OutOfBoundsError) return false;
    throw error;
  }
}

function twoAccounts(): readonly [number, number] {
  const from = Math.floor(Math.random() * ACCOUNTS);
  return [from, (from + 1 + Math.floor(Math.random() * (ACCOUNTS - 1))) % ACCOUNTS];
}

function key(account: number): string {
  return `accounts/${String(account).padStart(3, "0")}`;
}
