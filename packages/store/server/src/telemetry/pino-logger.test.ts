import type { LogLevel } from "@holdfast/config";
import { expect, test } from "vitest";
import { pinoLogger } from "./pino-logger.ts";

function lines() {
  const written: string[] = [];
  const destination = { write: (line: string) => void written.push(line) };
  return { destination, read: () => written.map((line) => JSON.parse(line)) };
}

test("a line is JSON with level, time, message and the fields of the parent loggers", () => {
  const { destination, read } = lines();
  const logger = pinoLogger(() => "info", destination).child({ node: "n1" });

  logger.info({ term: 3 }, "leader elected");

  expect(read()).toEqual([
    {
      level: "info",
      time: expect.stringMatching(/^\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d\.\d{3}Z$/),
      node: "n1",
      term: 3,
      msg: "leader elected",
    },
  ]);
});

test("a line has no control characters", () => {
  const written: string[] = [];
  const logger = pinoLogger(() => "info", { write: (text: string) => void written.push(text) });

  logger.info({ user: "\u009b2J" }, "\u007f");

  const [line = ""] = written;
  expect(line).toMatch(/^[ -~]+\n$/);
  expect(JSON.parse(line)).toMatchObject({ user: "\u009b2J", msg: "\u007f" });
});

test("lines below the level are not written", () => {
  const { destination, read } = lines();
  const logger = pinoLogger(() => "warn", destination);

  logger.debug({}, "quiet");
  logger.info({}, "quiet");
  logger.warn({}, "loud");

  expect(read()).toMatchObject([{ level: "warn", msg: "loud" }]);
});

test("loggers follow a changed level", () => {
  const { destination, read } = lines();
  let level: LogLevel = "silent";
  const logger = pinoLogger(() => level, destination).child({ port: "client" });

  logger.error({}, "quiet");
  level = "debug";
  logger.debug({}, "loud");

  expect(read()).toMatchObject([{ level: "debug", port: "client", msg: "loud" }]);
});

test("a failure is logged with its message and stack", () => {
  const { destination, read } = lines();

  pinoLogger(() => "error", destination).error(
    { failure: new Error("disk gone") },
    "log write failed",
  );

  expect(read()[0].failure).toMatchObject({ type: "Error", message: "disk gone" });
  expect(read()[0].failure.stack).toContain("pino-logger.test.ts");
});

test("ids of members and clusters are hexadecimal", () => {
  const { destination, read } = lines();

  pinoLogger(() => "info", destination).info(
    { leader: 0xab, clusterId: 0xcd, term: 16 },
    "elected",
  );

  expect(read()).toMatchObject([{ leader: "ab", clusterId: "cd", term: 16 }]);
});
