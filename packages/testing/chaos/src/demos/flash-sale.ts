import type { Holdfast } from "@holdfast/client";
import { startCluster } from "@holdfast/testkit";
import { count, type Shown } from "../practice.ts";
import { killLeadersDuring } from "./faults-meanwhile.ts";

const SHELVES = 20;
const ITEMS_PER_SHELF = 250;
const ITEMS = SHELVES * ITEMS_PER_SHELF;
const BUYERS = 100;
const CONNECTIONS = 5;
const LIMIT_MS = 60_000;

/**
 * A hundred buyers empty a shop while leaders die. A purchase takes one item off a shelf and writes
 * the order in the same transaction, so no item can be sold twice.
 */
export async function flashSale(print: (line: string) => void): Promise<Shown> {
  await using cluster = await startCluster();
  const clients = await Promise.all(
    Array.from({ length: CONNECTIONS }, () => cluster.connect({ callTimeoutMs: LIMIT_MS })),
  );
  try {
    const [shop] = clients;
    if (shop === undefined) throw new Error("there are no clients");
    for (let shelf = 0; shelf < SHELVES; shelf++)
      await shop.put(`stock/${shelf}`, String(ITEMS_PER_SHELF));
    print(`${count(ITEMS)} items, ${BUYERS} buyers`);
    const buying = Promise.all(
      Array.from({ length: BUYERS }, (_, buyer) =>
        buy(clients[buyer % CONNECTIONS] ?? shop, buyer),
      ),
    );
    const { result: bought, killed } = await killLeadersDuring(cluster, buying, print);

    const confirmed = bought.reduce((sum, number) => sum + number, 0);
    const orders = (await shop.range({ prefix: "orders/" })).entries.length;
    const stock = (await shop.range({ prefix: "stock/" })).entries;
    const left = stock.reduce((sum, entry) => sum + Number(entry.text()), 0);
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

/** Buys items until all shelves are empty. Returns the number of confirmed purchases. */
async function buy(client: Holdfast, buyer: number): Promise<number> {
  let bought = 0;
  for (let emptyShelves = 0, shelf = buyer % SHELVES; emptyShelves < SHELVES; ) {
    const key = `stock/${shelf}`;
    const stock = await client.get(key);
    const items = Number(stock?.text());
    if (stock === undefined || items === 0) {
      emptyShelves += 1;
      shelf = (shelf + 1) % SHELVES;
      continue;
    }
    const { succeeded } = await client.txn({
      compare: [{ key, modRevision: stock.modRevision }],
      then: [
        { kind: "put", key, value: String(items - 1) },
        { kind: "put", key: `orders/${shelf}/${items}`, value: `buyer ${buyer}` },
      ],
    });
    if (succeeded) bought += 1;
  }
  return bought;
}
