// Reads feature flags from memory, without a request. With an address as its argument, it uses that
// cluster.
import { connect, open } from "holdfast";

const [address] = process.argv.slice(2);
const store = await (address === undefined ? open() : connect(address));
await store.put("flags/new-checkout", "off");

const flags = await store.mirror({ prefix: "flags/" });
// The read is synchronous. During an outage it returns the last known value, and `flags.isStale`
// becomes true.
const checkout = () => (flags.get("flags/new-checkout")?.text() === "on" ? "new" : "old");
console.log(`customers see the ${checkout()} checkout`);

// Any client can change the flag: holdfast put flags/new-checkout on
const changed = new Promise((resolve) => flags.onChange(resolve));
await store.put("flags/new-checkout", "on");
await changed;
console.log(`customers see the ${checkout()} checkout`);

await store.close();
