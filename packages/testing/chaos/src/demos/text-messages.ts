import { setTimeout as pause } from "node:timers/promises";
import type { Holdfast } from "@holdfast/client";
import { eventually } from "@holdfast/testkit";
import { count, type Shown } from "../practice.ts";

const QUEUE = "messages";
const SENDERS_PER_CLIENT = 10;
const PAUSE_MS = 50;
const DELIVERED_WITHIN_MS = 60_000;

/** A phone numbers its messages from 0. */
interface Message {
  readonly phone: string;
  readonly number: number;
}

type Verdict = Pick<Shown, "found" | "isCorrect">;

/**
 * Phones send text messages for `forMs`. One transaction charges a message and queues it, and a
 * worker records it as it finishes the job. Each must be charged and recorded once, in order.
 */
export async function exchangeMessages(
  clients: readonly Holdfast[],
  forMs: number,
): Promise<Verdict> {
  await using workers = new AsyncDisposableStack();
  for (const client of clients)
    workers.use(
      client
        .queue<Message>(QUEUE)
        .work(
          ({ payload, finish }) =>
            finish((tx) => void tx.append(`records/${payload.phone}/`, `${payload.number}`)),
          { concurrency: SENDERS_PER_CLIENT },
        ),
    );
  const endsAt = performance.now() + forMs;
  const phones = await Promise.all(
    clients.flatMap((client, at) =>
      Array.from({ length: SENDERS_PER_CLIENT }, async (_, sender) => {
        const phone = `${at}-${sender}`;
        return audit(client, phone, await send(client, phone, endsAt));
      }),
    ),
  );

  const total = (field: keyof Audit): number => phones.reduce((sum, one) => sum + one[field], 0);
  const faults = total("lost") + total("repeated") + total("overtaken") + total("mischarged");
  return {
    found: `${count(total("sent"))} messages sent, ${count(total("lost"))} lost, ${count(total("repeated"))} recorded twice, ${count(total("overtaken"))} out of order, ${count(total("mischarged"))} charged wrongly`,
    isCorrect: total("sent") > 0 && faults === 0,
  };
}

/** Returns the number of acknowledged messages, once the queue has no more work. */
async function send(client: Holdfast, phone: string, endsAt: number): Promise<number> {
  const queue = client.queue<Message>(QUEUE);
  let number = 0;
  for (; performance.now() < endsAt; number++) {
    await client.transaction((tx) => {
      tx.add(`charges/${phone}`, 1);
      tx.queue(queue).add({ phone, number }, { group: phone });
    });
    await pause(PAUSE_MS);
  }
  await eventually(
    async () => {
      const { ready, delayed, running } = await queue.counts();
      return ready + delayed + running === 0;
    },
    { within: DELIVERED_WITHIN_MS, what: "the workers have finished all messages" },
  );
  return number;
}

type Audit = Readonly<Record<"sent" | "lost" | "repeated" | "overtaken" | "mischarged", number>>;

async function audit(client: Holdfast, phone: string, sent: number): Promise<Audit> {
  const records = client.list({ prefix: `records/${phone}/` });
  const numbers = await Array.fromAsync(records, (record) => record.json<number>());
  const recorded = new Set(numbers);
  const charged = (await client.get(`charges/${phone}`))?.json<number>() ?? 0;
  return {
    sent,
    lost: Array.from({ length: sent }).filter((_, number) => !recorded.has(number)).length,
    repeated: numbers.length - recorded.size,
    overtaken: numbers.filter((number, at) => number < (numbers[at - 1] ?? 0)).length,
    mischarged: Math.abs(charged - sent),
  };
}
