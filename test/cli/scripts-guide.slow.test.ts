import { execFile } from "node:child_process";
import { readFile } from "node:fs/promises";
import { promisify } from "node:util";
import { temporaryDirectory } from "@holdfast/testkit";
import { expect, test } from "vitest";
import { COMMAND_PATH } from "../support/run-command.ts";
import { workerCluster } from "../support/shared-cluster.ts";

const cluster = workerCluster();

test("each example of a shell script prints what its comments say", async () => {
  await using directory = await temporaryDirectory();
  const page = await readFile(new URL("../../docs/guides/clients.md", import.meta.url), "utf8");
  const [section = ""] = /^## Shell scripts\n.*/ms.exec(page) ?? [];
  const script = (section.match(/(?<=```sh\n)[^`]+/g) ?? []).join("");
  const env = { ...process.env, HOLDFAST_ENDPOINTS: cluster().endpoints.join() };
  const prelude = `holdfast() { "${process.execPath}" "${COMMAND_PATH}" "$@"; }\n`;

  const { stdout } = await promisify(execFile)("sh", ["-ec", prelude + script], {
    env,
    cwd: directory.path,
  });

  const printed = stdout.split("\n").filter((line) => !/^(OK|exported|imported|$)/.test(line));
  expect(printed.map((line) => line.trim())).toEqual(script.match(/(?<= # ).+/g));
});
