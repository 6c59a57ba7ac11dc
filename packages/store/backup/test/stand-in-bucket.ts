import { once } from "node:events";
import { createServer, type IncomingMessage, type ServerResponse } from "node:http";
import type { AddressInfo } from "node:net";
import { buffer } from "node:stream/consumers";
import { onTestFinished, vi } from "vitest";
import type { BackupStore } from "../src/store/backup-store.ts";
import { openBackupStore } from "../src/store/open-backup-store.ts";

export interface BucketRequest extends Pick<IncomingMessage, "method" | "headers" | "socket"> {
  readonly key: string;
  readonly query: URLSearchParams;
  readonly body: Buffer;
}

/** Opens a store on a local server, with which a test imitates the behavior of some S3 server. */
export async function openStandInBucket(
  serve: (request: BucketRequest, response: ServerResponse) => unknown,
  prefix = "",
): Promise<BackupStore> {
  const server = createServer(async (request, response) => {
    const { method, headers, socket, url = "" } = request;
    const { pathname, searchParams: query } = new URL(url, "http://bucket");
    const key = pathname.slice("/bucket/".length);
    serve({ method, headers, socket, key, query, body: await buffer(request) }, response);
  });
  await once(server.listen(0, "127.0.0.1"), "listening");
  vi.stubEnv("AWS_ACCESS_KEY_ID", "id");
  vi.stubEnv("AWS_SECRET_ACCESS_KEY", "secret");
  vi.stubEnv("AWS_EC2_METADATA_DISABLED", "true");
  vi.stubEnv("AWS_SDK_JS_NODE_VERSION_SUPPORT_WARNING_DISABLED", "true");
  onTestFinished(() => {
    vi.unstubAllEnvs();
    server.close().closeAllConnections();
  });
  const { port } = server.address() as AddressInfo;
  return openBackupStore(`s3://bucket/${prefix}?endpoint=http://127.0.0.1:${port}&path-style=true`);
}

/** Responds with an error of S3. */
export function reject(response: ServerResponse, status: number, code: string): void {
  response.writeHead(status).end(`<Error><Code>${code}</Code><Message>${code}</Message></Error>`);
}
