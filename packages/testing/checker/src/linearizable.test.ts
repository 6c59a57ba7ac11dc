import { describe, expect, test } from "vitest";
import { type RegisterInput, type RegisterOutput, registerModel } from "../test/register-model.ts";
import { type TextInput, type TextOutput, textStoreModel } from "../test/text-store-model.ts";
import { explain } from "./explain.ts";
import { checkLinearizable } from "./linearizable.ts";
import { type Model, type Operation, REJECTED } from "./model.ts";

type RegisterOperation = Operation<RegisterInput, RegisterOutput>;
type TextOperation = Operation<TextInput, TextOutput>;

function write(value: number, called: number, returned?: number): RegisterOperation {
  const input = { kind: "write", value } as const;
  const client = `w${value}`;
  if (returned === undefined) return { client, input, called };
  return { client, input, called, returned, output: { kind: "write" } };
}

function read(value: number | undefined, called: number, returned: number): RegisterOperation {
  return {
    client: "r",
    input: { kind: "read" },
    output: { kind: "read", value },
    called,
    returned,
  };
}

function cas(
  [from, to, isDone]: readonly [number, number, boolean],
  called: number,
  returned: number,
): RegisterOperation {
  const output = { kind: "cas", isDone } as const;
  return { client: "c", input: { kind: "cas", from, to }, output, called, returned };
}

function withoutReturn({ client, input, called }: RegisterOperation): RegisterOperation {
  return { client, input, called };
}

describe("real time", () => {
  test.each<readonly [string, "legal" | "illegal", readonly RegisterOperation[]]>([
    ["an empty history", "legal", []],
    ["a read of the initial state", "legal", [read(undefined, 1, 2)]],
    ["a read of an earlier write", "legal", [write(1, 1, 2), read(1, 3, 4)]],
    ["a stale read", "illegal", [write(1, 1, 2), read(undefined, 3, 4)]],
    ["a read of the old value during a write", "legal", [write(1, 1, 9), read(undefined, 2, 3)]],
    [
      "an old value read after a new one",
      "illegal",
      [write(1, 1, 9), read(1, 2, 3), read(undefined, 4, 5)],
    ],
    [
      "a read that is called when the write returns",
      "legal",
      [write(1, 1, 2), read(undefined, 2, 3)],
    ],
    [
      "a lost update",
      "illegal",
      [write(1, 1, 2), cas([1, 2, true], 3, 6), cas([1, 3, true], 3, 6)],
    ],
    [
      "two concurrent updates of which one fails",
      "legal",
      [write(1, 1, 2), cas([1, 2, true], 3, 6), cas([1, 3, false], 3, 6)],
    ],
  ])("%s is %s", (_what, kind, history) => {
    expect(checkLinearizable(registerModel, history).kind).toBe(kind);
  });
});

describe("a write with an unknown outcome", () => {
  test.each<readonly [string, "legal" | "illegal", readonly RegisterOperation[]]>([
    ["may never take effect", "legal", [write(1, 1), read(undefined, 9, 10)]],
    ["may take effect at once", "legal", [write(1, 1), read(1, 2, 3)]],
    [
      "may take effect long after its call",
      "legal",
      [write(1, 1), read(undefined, 100, 101), read(1, 200, 201)],
    ],
    [
      "takes effect only once",
      "illegal",
      [write(1, 1), write(2, 5, 6), read(1, 2, 3), read(1, 7, 8)],
    ],
    ["does not take effect before its call", "illegal", [read(1, 1, 2), write(1, 3)]],
  ])("%s", (_what, kind, history) => {
    expect(checkLinearizable(registerModel, history).kind).toBe(kind);
  });
});

test("finds the few applied writes among hundreds with unknown outcome", () => {
  const open = Array.from({ length: 300 }, (_, at) => write(1000 + at, 10 * at));
  const closed = Array.from({ length: 300 }, (_, at) => write(at, 10 * at, 10 * at + 3));
  const late = [50, 100, 150, 200, 250, 299].map((at) => read(950 + at, 10 * at + 5, 10 * at + 6));

  const verdict = checkLinearizable(registerModel, [...open, ...closed, ...late]);

  expect(verdict.kind).toBe("legal");
  expect(verdict.steps).toBeLessThan(10_000);
});

test("writes with unknown outcome may take effect one after another", () => {
  const open = [1, 2, 3, 4, 5]
    .map((value) => cas([value, value + 1, true], 1, 2))
    .map(withoutReturn);

  const kinds = [6, 7].map(
    (value) => checkLinearizable(registerModel, [write(1, 1, 2), ...open, read(value, 3, 4)]).kind,
  );

  expect(kinds).toEqual(["legal", "illegal"]);
});

test("an operation that returned without a known result did take effect", () => {
  const input = { kind: "cas", from: 1, to: 2 } as const;
  const blank: RegisterOperation = { client: "c", input, called: 3, returned: 4 };
  const returned = [write(1, 1, 2), blank, read(1, 5, 6)];

  expect(checkLinearizable(registerModel, returned).kind).toBe("illegal");
});

test("ignores the result of an operation that did not return", () => {
  const open: RegisterOperation = { ...cas([1, 2, false], 3, 4), returned: undefined };

  expect(checkLinearizable(registerModel, [write(1, 1, 2), open, read(2, 5, 6)]).kind).toBe(
    "legal",
  );
});

test("a model may allow several next states", () => {
  const coin: Model<string, "throw" | "look", string> = {
    initial: () => "none",
    step: (state, input, output) => {
      if (input === "throw") return ["heads", "tails"];
      return output === state ? [state] : REJECTED;
    },
    isRead: (input) => input === "look",
    key: (state) => state,
    describe: (input, output) => `${input} → ${output}`,
    describeState: (state) => state,
  };
  const thrown = { client: 1, input: "throw", called: 1, returned: 2 } as const;
  const look = (output: string, called: number) =>
    ({ client: 2, input: "look", output, called, returned: called + 1 }) as const;

  const kinds = [["heads"], ["tails"], ["edge"], ["heads", "tails"]].map(
    (looks) =>
      checkLinearizable(coin, [thrown, ...looks.map((it, at) => look(it, 3 + 2 * at))]).kind,
  );

  expect(kinds).toEqual(["legal", "legal", "illegal", "illegal"]);
});

test("a counterexample names the impossible operation and the longest legal order", () => {
  const history = [
    write(4, 10, 20),
    read(4, 15, 30),
    write(5, 40, 50),
    write(6, 45),
    read(4, 60, 70),
  ];

  const verdict = checkLinearizable(registerModel, history);

  expect(explain(verdict)).toMatchInlineSnapshot(`
    "not linearizable: 5 operations, 1 partition, 12 steps
    5 operations; those that returned before time 70 have a legal order:
      initially: unset
      10 – 20  client w4  write 4  ⇒ 4
      15 – 30  client r   read → 4  ⇒ 4
      40 – 50  client w5  write 5  ⇒ 5
      45 – ?   client w6  write 6 → ?  ⇒ 6
    but no order explains the result of this operation:
      60 – 70  client r   read → 4
      impossible in each state it could have found: 6 | 5"
  `);
});

/**
 * Concurrent appends and a get with an impossible result, so that the search must try every order.
 */
function hard(key: string, valueLength = 1): readonly TextOperation[] {
  const appends = Array.from({ length: 14 }, (_, client): TextOperation => {
    const value = String.fromCharCode(97 + client).repeat(valueLength);
    return {
      client,
      input: { kind: "append", key, value },
      called: client,
      returned: 100 + client,
    };
  });
  return [...appends, get(key, "never", 200)];
}

/** Sequential operations. */
function easy(key: string, length: number): readonly TextOperation[] {
  return Array.from({ length }, (_, at): TextOperation => {
    const value = String(at);
    return { client: 1, input: { kind: "put", key, value }, called: 2 * at, returned: 2 * at + 1 };
  });
}

function get(key: string, value: string, called: number): TextOperation {
  const output = { kind: "get", value } as const;
  return { client: 99, input: { kind: "get", key }, output, called, returned: called + 1 };
}

describe("the budget", () => {
  test("of steps: the verdict is unknown and lists the undecided partitions", () => {
    const verdict = checkLinearizable(textStoreModel, [...hard("h"), ...easy("e", 10)], {
      stepsMax: 20_000,
    });

    expect(verdict).toMatchObject({ kind: "unknown", exhausted: "stepsMax", undecided: ["h"] });
    expect(verdict.steps).toBeLessThan(21_000);
    expect(explain(verdict)).toContain("stepsMax");
  });

  test("of memory: drops the largest partition and continues with the others", () => {
    const same = easy("late", 3000).map((put): TextOperation => {
      return { ...put, input: { kind: "put", key: "late", value: "same" } };
    });
    const history = [...hard("h", 500), ...same, get("late", "other", 50_000)];

    const verdict = checkLinearizable(textStoreModel, history, { memoryBytesMax: 5_000_000 });

    expect(verdict).toMatchObject({ kind: "illegal", counterexample: { partition: "late" } });
  });

  test("of memory: the verdict is unknown if a partition was dropped", () => {
    const verdict = checkLinearizable(textStoreModel, [...hard("h"), ...easy("e", 10)], {
      memoryBytesMax: 3_000_000,
    });

    expect(verdict).toMatchObject({
      kind: "unknown",
      exhausted: "memoryBytesMax",
      undecided: ["h"],
    });
  });

  test("is shared, so that an illegal partition is found although others are too hard", () => {
    const stale = [...easy("stale", 300), get("stale", "7", 1000)];
    const keys = Array.from({ length: 9 }, (_, at) => hard(`h${at}`)).flat();

    const verdict = checkLinearizable(textStoreModel, [...keys, ...stale]);

    expect(verdict).toMatchObject({ kind: "illegal", counterexample: { partition: "stale" } });
    expect(verdict.steps).toBeLessThan(30_000);
  });
});

test("rejects a return before the call", () => {
  expect(() =>
    checkLinearizable(registerModel, [write(1, 5, 4)]),
  ).toThrowErrorMatchingInlineSnapshot(
    `[InvariantViolation: : an operation must return after its call]`,
  );
});
