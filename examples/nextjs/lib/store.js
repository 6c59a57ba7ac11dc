import { connect, open } from "holdfast";

let opening;

/**
 * Opens the store at its first use, because `next build` loads modules in several processes. All
 * copies of this module in a server share one member. Several servers need a cluster.
 */
export function getStore() {
  const { STORE_ENDPOINTS: endpoints, STORE_DATA: data = ".data" } = process.env;
  opening ??= (endpoints ? connect(endpoints.split(",")) : embed(data)).catch((error) => {
    opening = undefined; // the next request tries again
    throw error;
  });
  return opening;
}

async function embed(data) {
  const store = await open({ data, waitForDirectory: true });
  store.member.on("failure", (error) => {
    console.error(error);
    process.exit(1); // the supervisor restarts the server
  });
  return store;
}
