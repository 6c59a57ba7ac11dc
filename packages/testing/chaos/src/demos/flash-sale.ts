import { type Holdfast, OutOfBoundsError } from "@holdfast/client";
import { startCluster } from "@holdfast/testkit";
import { count, type Shown } from "../practice.ts";
import { killLeadersDuring } from "./faults-meanwhile.ts";

const STOCK = "stock";
const ITEMS = 20_000;
const BUYERS = 100;
const CONNECTIONS = 5;
const LIMIT_MS = 60_000;

/**
 * A hundred buyers empty a shop while leaders die. A purchase takes one item from a single key and
 * appends the order in the same transaction, so no item can be sold twice.
 */
export async function flashSale(print: (line: string) => void): Promise<Shown> {
  await using cluster = await startCluster();
  const clients = await Promise.all(
    Array.from({ length: CONNECTIONS }, () => cluster.connect({ callTimeoutMs: LIMIT_MS })),
  );
  try {
    const [shop] = clients;
    if (shop === undefined) throw new Error("there are no clients");
    await shop.put(STOCK, String(ITEMS));
    print(`${count(ITEMS)} items, ${BUYERS} buyers`);
    const buying = Promise.all(
      Array.from({ length: BUYERS }, (_, buyer) =>
        buy(clients[buyer % CONNECTIONS] ?? shop, buyer),
      ),
    );
    const { result: bought, killed } = await killLeadersDuring(cluster, buying, print);

    const confirmed = bought.reduce((sum, number) => sum + number, 0);
    const orders = (await shop.range({ prefix: "orders/" }, { countOnly: true })).count;
    const left = Number((await shop.get(STOCK))?.text());
    return {
      did: `${BUYERS} buyers empty a shop with ${count(ITEMS)} items while ${killed} leaders are killed`,
      found: `${count(confirmed)} purchases confirmed, ${count(orders)} orders written, ${count(left)} items left`,
      isCorrect: killed > 0 && confirmed === ITEMS && orders === ITEMS && left === 0,
      budgets: [],
      outcomes: [],
    };
  } finally {
    await Promise.all(clients.map((client) => client.close()));
  }
}

/** Buys items until none is left. Returns the number of confirmed purchases. */
async function buy(client: Holdfast, buyer: number): Promise<number> {
  for (let bought = 0; ; bought++) {
    try {
      await client.transaction((tx) => {
        tx.add(STOCK, -1, { min: 0 });
        tx.append("orders/", `buyer ${buyer}`);
      });
    } catch (error) {
      if (error instanceof OutOfBoundsError) return bought;
      throw error;
    }
  }
}
