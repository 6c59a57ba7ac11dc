// The clients of the client matrix that use the JSON gateway.
import { createInterface } from "node:readline";
import { Readable } from "node:stream";
import { describe, LOCK_TTL_SECONDS, PUT_TIMEOUT_MS, runClients } from "./work.mjs";

await runClients(process.argv.slice(2), async (id, [endpoint], ttl) => {
  async function post(path, body, signal) {
    const request = { method: "POST", body: JSON.stringify(body), signal };
    const response = await fetch(`http://${endpoint}/v3/${path}`, request);
    if (!response.ok) throw new Error(`${response.status} ${await response.text()}`);
    return response;
  }
  const call = async (...args) => (await post(...args)).json();

  async function* stream(path, body) {
    const input = Readable.fromWeb((await post(path, body)).body);
    for await (const line of createInterface({ input })) {
      const { result } = JSON.parse(line);
      if (result === undefined || result.canceled) throw new Error(line);
      yield result;
    }
    throw new Error("the response ended");
  }

  const watch = (key) => async (report) => {
    const request = { create_request: { key: btoa(key), start_revision: 1 } };
    for await (const { events = [] } of stream("watch", request))
      for (const { kv } of events) report("ok", kv.version);
  };

  return {
    put: () =>
      call(
        "kv/put",
        { key: btoa(`puts/${id}`), value: btoa("value") },
        AbortSignal.timeout(PUT_TIMEOUT_MS),
      ),
    busy: watch("busy"),
    quiet: watch("quiet"),
    // Each renewal is a request of its own.
    async lease(report) {
      const { ID } = await call("lease/grant", { TTL: ttl });
      const renew = async () => {
        const response = await call("lease/keepalive", { ID });
        if (response.result === undefined) report("error", JSON.stringify(response));
        else if (response.result.TTL > 0) report("ok", ID);
        else report("ended", "the lease expired");
      };
      setInterval(
        () => renew().catch((error) => report("error", describe(error))),
        (1000 * ttl) / 3,
      );
      await renew();
    },
    async lock(report) {
      const { ID } = await call("lease/grant", { TTL: LOCK_TTL_SECONDS });
      await call("lock/lock", { name: btoa(`locks/${id}`), lease: ID });
      report("ok", 1);
    },
    async observer(report) {
      for await (const { kv } of stream("election/observe", { name: btoa("election") }))
        report("ok", kv.version);
    },
  };
});
