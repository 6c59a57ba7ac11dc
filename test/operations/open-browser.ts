import { spawnSync } from "node:child_process";
import { type Browser, chromium, type Page } from "playwright-core";
import { afterAll, afterEach, beforeAll, expect } from "vitest";
import { isInstalled } from "../support/require-tool.ts";

/** Without these flags, Chromium connects to its makers' servers. */
const FLAGS = [
  "--disable-gpu",
  "--disable-quic",
  "--no-first-run",
  "--disable-background-networking",
  "--disable-component-update",
  "--disable-sync",
];

/** Starts the Chromium that is installed on this machine. */
export function openBrowser(): Promise<Browser> {
  const { stdout } = spawnSync("sh", ["-c", "command -v chromium"], { encoding: "utf8" });
  return chromium.launch({ executablePath: stdout.trim(), args: FLAGS });
}

/**
 * Opens a page of the console, such as `overview`, on the node at `host:port`. Errors of its
 * scripts are added to `errors`.
 */
export async function openConsole(
  browser: Browser,
  { client, path }: { readonly client: string; readonly path: string },
  errors: string[],
): Promise<Page> {
  const page = await browser.newPage();
  page.on("pageerror", (error) => errors.push(String(error)));
  page.on("console", (message) => {
    // Chromium also reports each request to a node that is down.
    if (/Content Security Policy/i.test(message.text())) errors.push(message.text());
  });
  await page.goto(`http://${client}/console#/${path}`);
  return page;
}

/**
 * Starts one browser for all tests of a file, and returns a function like {@link openConsole}. The
 * pages close after each test, which fails if their scripts had errors.
 */
export function sharedBrowser(): (client: string, path: string) => Promise<Page> {
  const errors: string[] = [];
  let browser: Browser | undefined;
  beforeAll(async () => {
    if (isInstalled("chromium")) browser = await openBrowser();
  });
  afterEach(async () => {
    await Promise.all(browser?.contexts().map((context) => context.close()) ?? []);
    expect(errors.splice(0)).toEqual([]);
  });
  afterAll(() => browser?.close());
  return (client, path) => {
    if (browser === undefined) throw new Error("there is no browser");
    return openConsole(browser, { client, path }, errors);
  };
}

/** Opens the same URL in a second tab, which gets a copy of the session storage. */
export async function duplicateTab(page: Page): Promise<Page> {
  const [copy] = await Promise.all([
    page.waitForEvent("popup"),
    page.evaluate("void window.open(location.href)"),
  ]);
  return copy;
}

/** Does something that must open a dialog, and answers it. */
export async function answerDialog(
  page: Page,
  answer: "accept" | "dismiss",
  action: () => Promise<unknown>,
): Promise<void> {
  await Promise.all([page.waitForEvent("dialog").then((dialog) => dialog[answer]()), action()]);
}
