import { spawnSync } from "node:child_process";
import { type Browser, chromium, type Page } from "playwright-core";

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
