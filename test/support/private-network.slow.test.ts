import { spawn } from "node:child_process";
import { createSocket, type Socket } from "node:dgram";
import { once } from "node:events";
import { networkInterfaces } from "node:os";
import { join } from "node:path";
import { eventually } from "@holdfast/testkit";
import { expect, onTestFinished, test } from "vitest";
import { sharedNetwork } from "../faults/shared-network.ts";
import {
  CLIENTS,
  cut,
  cutIncoming,
  cutOutgoing,
  type LinkFault,
  lossy,
  type PrivateNetwork,
} from "./private-network.ts";
import { requireTool } from "./require-tool.ts";

const WITHIN = { within: 10_000 };
/**
 * A packet that has not arrived after this time is lost. Without other load it takes less than a
 * millisecond.
 */
const LOST_AFTER_MS = 300;
const COUNTER_PORT = 7000;
/** How many packets of 1 kB a test sends. A socket buffers this many. */
const PACKETS = 40;
const network = sharedNetwork();

/** Counts packets, and returns the number when asked. */
const COUNTER_SCRIPT = `
  let received = 0;
  require("node:dgram").createSocket("udp4").bind(${COUNTER_PORT}, function () {
    console.log("ready");
  }).on("message", function (message, from) {
    received += 1;
    if (String(message) === "how many?") this.send(String(received), from.port, from.address);
  });
`;

function opened(): PrivateNetwork {
  const found = network();
  if (found === undefined) throw new Error("the file's network was not opened");
  return found;
}

function newSocket(): Socket {
  const socket = createSocket("udp4");
  onTestFinished(() => {
    socket.close();
  });
  return socket;
}

/**
 * Starts the counter at n1. `send` sends a packet to it, and resolves when the kernel has taken the
 * packet. `ask` returns the number of packets, including its own; it rejects if there is no
 * response.
 */
async function counterAtN1() {
  const [host] = opened().hosts;
  const [program = "", ...args] = [...(host?.enter ?? []), process.execPath, "-e", COUNTER_SCRIPT];
  const counter = spawn(program, args, { stdio: ["ignore", "pipe", "inherit"] });
  onTestFinished(() => {
    counter.kill("SIGKILL");
  });
  await once(counter.stdout, "data");
  const send = (packet: string | Buffer, socket = newSocket()): Promise<void> =>
    new Promise((resolve, reject) => {
      socket.send(packet, COUNTER_PORT, host?.ip, (error) => (error ? reject(error) : resolve()));
    });
  const ask = async (withinMs = WITHIN.within): Promise<number> => {
    // The socket of an earlier question could still receive a late response.
    const socket = newSocket();
    const response = once(socket, "message", { signal: AbortSignal.timeout(withinMs) });
    const [[message]] = await Promise.all([response, send("how many?", socket)]);
    return Number(message);
  };
  return { send, ask };
}

test("a link can be cut in one direction only", async () => {
  const { ask } = await counterAtN1();
  const counted = async (faults: readonly LinkFault[]): Promise<number> => {
    await opened().setFaults(faults);
    return ask();
  };
  const nothing = async (faults: readonly LinkFault[]): Promise<void> => {
    await opened().setFaults(faults);
    await expect(ask(LOST_AFTER_MS)).rejects.toThrow(/abort/);
  };

  expect(await counted([])).toBe(1);
  await nothing(cutIncoming("n1", CLIENTS));
  await nothing(cutOutgoing("n1", CLIENTS));
  expect(await counted(cut("n1", "n2"))).toBe(3);
  await nothing(cut("n1", CLIENTS));
  expect(await counted([])).toBe(4);
});

test("a link can lose a share of its packets, or have little bandwidth", async (context) => {
  requireTool("tbf", context);
  const { send, ask } = await counterAtN1();
  const countReceived = async (packets: number, addFault: () => Promise<void>): Promise<number> => {
    const before = await ask();
    await addFault();
    for (let packet = 0; packet < packets; packet++) await send(Buffer.alloc(1000));
    await opened().heal();
    return (await ask()) - before - 1;
  };

  const loss = () => opened().setFaults(lossy(0.5, "n1", CLIENTS));
  const narrow = () => opened().limitBandwidth("n1", 64);

  expect(await countReceived(PACKETS, async () => undefined)).toBe(PACKETS);
  expect(await countReceived(PACKETS, loss)).toBeLessThan(0.9 * PACKETS);
  expect(await countReceived(PACKETS, narrow)).toBeLessThan(0.5 * PACKETS);
  expect(await countReceived(PACKETS, async () => undefined)).toBe(PACKETS);
});

/** Opens a network and runs a process in it. */
const OWNER_SCRIPT = `
  import { spawn } from "node:child_process";
  import { PrivateNetwork } from "./test/support/private-network.ts";
  const network = await PrivateNetwork.open(1);
  const [{ ip, enter }] = network.hosts;
  const [program, ...args] = [...enter, "sleep", "600"];
  const { pid } = spawn(program, args, { stdio: "ignore" });
  console.log(JSON.stringify({ ip, pid }));
`;

test("when the owner of a network is killed, its processes and addresses disappear", async () => {
  const args = ["--input-type=module", "--eval", OWNER_SCRIPT];
  const owner = spawn(process.execPath, args, {
    cwd: join(import.meta.dirname, "../.."),
    stdio: ["ignore", "pipe", "inherit"],
  });
  onTestFinished(() => {
    owner.kill("SIGKILL");
  });
  const [line] = await once(owner.stdout, "data");
  const { ip, pid }: { readonly ip: string; readonly pid: number } = JSON.parse(String(line));
  const prefix = ip.slice(0, ip.lastIndexOf(".") + 1);
  expect(isRunning(pid)).toBe(true);
  expect(addresses().filter((address) => address.startsWith(prefix))).toHaveLength(1);

  owner.kill("SIGKILL");

  await eventually(() => !isRunning(pid), WITHIN);
  await eventually(() => !addresses().some((address) => address.startsWith(prefix)), WITHIN);
});

function isRunning(pid: number): boolean {
  try {
    return process.kill(pid, 0);
  } catch {
    return false;
  }
}

function addresses(): readonly string[] {
  return Object.values(networkInterfaces()).flatMap((all) =>
    (all ?? []).map(({ address }) => address),
  );
}
