import { execFileSync } from "node:child_process";
import { constants, open, rename, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { problemText } from "@holdfast/base";
import { connect } from "@holdfast/client";
import { freePorts, reportFigure, temporaryDirectory } from "@holdfast/testkit";
import { beforeEach, expect, onTestFinished, test, vi } from "vitest";
import { EtcdMembers, logged, ready, urlFlags } from "../cli/etcd/etcd-members.ts";
import { requireTool } from "../support/require-tool.ts";
import { holdfast, RunningCommand } from "../support/run-command.ts";
import { startDnsServer } from "./dns-server.ts";

vi.setConfig({ testTimeout: 180_000 });
beforeEach((context) => requireTool("etcdctl", context));

test("names without a response from DNS delay no other name, in members and in the SDK", async (context) => {
  requireTool("tmpfs", context);
  const [members, ports] = [await EtcdMembers.open(), await freePorts(10)];
  const { dropped, enter } = await startDnsServer(members.path);
  // With a search domain, without one, and from the hosts file.
  const hosts = ["m0", "m1.test", "m2", "m3.test", "localhost"];
  const peer = (n: number) => `http://${hosts[n]}:${ports[5 + n]}`;
  const start = (n: number) =>
    members.start(
      `--name m${n} ${urlFlags(`http://127.0.0.1:${ports[n]}`, peer(n))} --listen-peer-urls http://127.0.0.1:${ports[5 + n]}
        --initial-cluster ${hosts.map((_, m) => `m${m}=${peer(m)}`)}`,
      {},
      enter,
    );
  const first = hosts.map((_, n) => start(n));
  await Promise.all(first.map(ready));

  // The others reach m2 at its last good address.
  dropped.add("m0").add("m1").add("m2");
  for (const member of first.slice(0, 3)) member.signal("SIGKILL");
  await first[2]?.exited;
  const since = performance.now();
  const restarted = start(2);

  await ready(restarted);
  reportFigure("ms until the restarted member is part of a quorum", performance.now() - since, {
    below: 5_000,
  });
  await logged(restarted, problemText({ code: "dns-timeout", host: "m1.test" }));
  const all = hosts.slice(0, 4).map((host, n) => `${host}:${ports[n]}`);
  const put = await holdfast(["put", "a", "b", "--endpoints", all.join(), "--timeout", "15000"], {
    enter,
  });
  expect(put).toMatchObject({ code: 0 });
  const doctor = await holdfast(["doctor", "--endpoints", `127.0.0.1:${ports[2]}`]);
  expect(doctor.stdout).toContain(problemText({ code: "dns-timeout", host: "m0" }));
});

test("certificate files that hang delay neither writes nor the status", async () => {
  const [members, [port]] = [await EtcdMembers.open(), await freePorts(1)];
  await members.issue("peer");
  const member = members.start(`${urlFlags(`http://127.0.0.1:${port}`, "https://127.0.0.1:0")}
    --peer-cert-file peer.crt --peer-key-file peer.key --peer-trusted-ca-file ca.crt
    --peer-client-cert-file peer.crt --peer-client-key-file peer.key`);
  onTestFinished(() => member.signal("SIGKILL"));
  await ready(member);
  const run = (...args: string[]) =>
    holdfast([...args, "--endpoints", `127.0.0.1:${port}`, "--timeout", "20000"]);

  // The reader of a named pipe waits for a writer.
  for (const name of ["peer.crt", "peer.key", "ca.crt"]) {
    execFileSync("mkfifo", [join(members.path, "pipe")]);
    await rename(join(members.path, "pipe"), join(members.path, name));
  }

  // This request makes the node read the files.
  expect(await run("status")).toMatchObject({ code: 0 });
  expect(await run("put", "a", "b")).toMatchObject({ code: 0 });
});

test("an audit log and a log output that hang delay no write", async () => {
  await using directory = await temporaryDirectory();
  const [client, peer] = (await freePorts(2)).map((port) => `127.0.0.1:${port}`) as [
    string,
    string,
  ];
  const config = {
    cluster: "test",
    audit: { file: "pipe" },
    nodes: [{ id: "n1", client, peer, data: "n1" }],
  };
  await writeFile(join(directory.path, "cluster.yaml"), JSON.stringify(config));
  execFileSync("mkfifo", [join(directory.path, "pipe")]);
  // The test fills the pipe, and nobody reads it.
  const pipe = await open(join(directory.path, "pipe"), constants.O_RDWR | constants.O_NONBLOCK);
  onTestFinished(() => pipe.close());
  await expect(pipe.writeFile(Buffer.alloc(2 ** 21))).rejects.toThrow("EAGAIN");
  const node = new RunningCommand(["serve", "--config", "cluster.yaml", "--node", "n1"], {
    cwd: directory.path,
    enter: ["sh", "-c", 'exec "$@" >pipe', "sh"],
  });
  try {
    await using store = await connect(client, { timeoutMs: 60_000, callTimeoutMs: 30_000 });

    for (let put = 0; put < 300; put++) await store.put("a", "");

    expect(await store.get("a")).toMatchObject({ version: 300 });
  } finally {
    node.signal("SIGKILL");
    await node.exited;
  }
});
