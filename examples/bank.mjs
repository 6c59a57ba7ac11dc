// Concurrent transfers neither lose money nor overdraw an account. The accounts stay in .data/bank
// for the next run.
import { open } from "holdfast";

const store = await open({ data: ".data/bank" });
const accounts = store.namespace("accounts/");
const names = ["ann", "bob", "eve"];

await accounts.transaction(async (tx) => {
  for (const name of names) if ((await tx.get(name)) === undefined) tx.put(name, "100");
});

/** Returns whether the account had enough money. After a conflict, the function runs again. */
function transfer(from, to, amount) {
  return accounts.transaction(async (tx) => {
    if (Number((await tx.get(from)).text()) < amount) return false;
    tx.add(from, -amount);
    tx.add(to, amount);
    return true;
  });
}

const results = await Promise.all(
  Array.from({ length: 30 }, (_, at) => transfer(names[at % 3], names[(at + 1) % 3], 7 * at)),
);
console.log(`${results.filter(Boolean).length} of ${results.length} transfers were covered`);

let total = 0;
for await (const account of accounts.list({ prefix: "" })) {
  console.log(`${account.key}: ${account.text()}`);
  total += Number(account.text());
}
console.log(`total: ${total}`);

await store.close();
