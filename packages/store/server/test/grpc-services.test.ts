import { type EventEmitter, once } from "node:events";
import { connect as connectHttp2 } from "node:http2";
import { connect } from "node:net";
import { credentials, makeGenericClientConstructor, status } from "@grpc/grpc-js";
import { service as healthService } from "grpc-health-check";
import { expect, onTestFinished, test, vi } from "vitest";
import { openEdge } from "./open-edge.ts";

test("the health service reports SERVING until the node drains", async () => {
  const { target, edge } = await openEdge();
  const Health = makeGenericClientConstructor(healthService as never, "Health");
  const client = new Health(target, credentials.createInsecure());
  onTestFinished(() => client.close());
  const check = () =>
    new Promise((resolve, reject) => {
      client["check"]?.({ service: "" }, (failure: unknown, response: unknown) =>
        failure ? reject(failure) : resolve(response),
      );
    });

  expect(await check()).toEqual({ status: "SERVING" });
  await edge.drain(100);

  await expect(check()).rejects.toMatchObject({ code: status.UNAVAILABLE });
});

test("a watcher of the health service receives each change of the status", async () => {
  const { target, edge } = await openEdge();
  const Health = makeGenericClientConstructor(healthService as never, "Health");
  const client = new Health(target, credentials.createInsecure());
  onTestFinished(() => client.close());
  const statuses: unknown[] = [];
  const watch = client["watch"]?.({ service: "" }) as unknown as EventEmitter;
  watch.on("error", () => undefined);
  watch.on("data", (response: { readonly status: unknown }) => statuses.push(response.status));
  await once(watch, "data");

  await edge.drain(100);

  await vi.waitFor(() => expect(statuses).toEqual(["SERVING", "NOT_SERVING"]));
});

test("a draining node completes the calls in flight", async () => {
  const { kv, replica, edge } = await openEdge();
  await kv("Put", { key: Buffer.from("a") });
  replica.loseLeader();
  const written = kv("Put", { key: Buffer.from("a") });
  await kv("Range", { key: Buffer.from("a"), serializable: true });

  const drained = edge.drain(10_000);
  replica.regainLeader();

  await expect(written).resolves.toMatchObject({ header: { revision: "3" } });
  await drained;
});

test("reflection lists the services", async () => {
  const { target } = await openEdge();
  const raw = (message: Buffer) => message;
  const Reflection = makeGenericClientConstructor(
    {
      info: {
        path: "/grpc.reflection.v1.ServerReflection/ServerReflectionInfo",
        requestStream: true,
        responseStream: true,
        requestSerialize: raw,
        requestDeserialize: raw,
        responseSerialize: raw,
        responseDeserialize: raw,
      },
    },
    "Reflection",
  );
  const client = new Reflection(target, credentials.createInsecure());
  onTestFinished(() => client.close());
  const call = client["info"]?.();

  // The call ends with the connection, after the test.
  call.on("error", () => undefined);

  const response = await new Promise<Buffer>((resolve) => {
    call.on("data", resolve);
    // Field 7, list_services, with an empty string.
    call.write(Buffer.from([0x3a, 0x00]));
  });
  call.end();

  for (const name of ["etcdserverpb.KV", "etcdserverpb.Maintenance", "holdfast.v1.Session"]) {
    expect(response.includes(name)).toBe(true);
  }
});

test("the node closes a connection that does not answer pings, and keeps others", async () => {
  const { target, kv } = await openEdge({ pingMs: 50, pingTimeoutMs: 50 });
  const [host = "", port] = target.split(":");
  await kv("Put", { key: Buffer.from("a") });
  const dead = connect({ host, port: Number(port) });
  onTestFinished(() => {
    dead.destroy();
  });
  dead.on("error", () => undefined);
  dead.resume();
  let others = 0;
  const alive = connectHttp2(`http://${target}`);
  onTestFinished(() => alive.destroy());
  alive.on("close", () => {
    others += 1;
  });

  // Starts like a client, then answers nothing.
  dead.write(Buffer.from("PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n"));
  dead.write(Buffer.from("000000040000000000", "hex"));
  await new Promise((resolve) => dead.once("close", resolve));

  expect(others).toBe(0);
  await expect(kv("Range", { key: Buffer.from("a") })).resolves.toMatchObject({ count: "1" });
});
