import type { NodeProcess } from "@holdfast/testkit";
import { onTestFinished } from "vitest";

// biome-ignore lint/suspicious/noExplicitAny: the tests check the fields that they read.
type Json = any;

/** Calls one node's JSON gateway. Like most etcd libraries, it never retries or resumes. */
export class GatewayClient {
  readonly #address: string;

  constructor({ client }: NodeProcess) {
    this.#address = client;
  }

  /** Rejects with the node's error message. */
  async call(path: string, request: object = {}, timeoutMs = 30_000): Promise<Json> {
    const response = await this.#post(path, request, AbortSignal.timeout(timeoutMs));
    const body: Json = await response.json();
    if (!response.ok) throw new Error(body.message);
    return body;
  }

  /** Resolves with the revision. */
  async put(key: string, value = ""): Promise<number> {
    const { header } = await this.call("kv/put", { key: btoa(key), value: btoa(value) });
    return Number(header.revision);
  }

  /** Resolves with the header of a serializable read. */
  async staleHeader(): Promise<{ readonly revision: number; readonly member: string }> {
    const { header } = await this.call("kv/range", { key: btoa("any"), serializable: true });
    return { revision: Number(header.revision), member: header.member_id };
  }

  /** Resolves with an array to which all lines of a stream are added. */
  async stream(path: string, request: object): Promise<Json[]> {
    const finished = new AbortController();
    onTestFinished(() => finished.abort());
    const { body } = await this.#post(path, request, finished.signal);
    const lines: Json[] = [];
    void (async () => {
      let rest = "";
      for await (const text of body?.pipeThrough(new TextDecoderStream()) ?? []) {
        const parts = (rest + text).split("\n");
        rest = parts.pop() ?? "";
        lines.push(...parts.map((line) => JSON.parse(line)));
      }
    })().catch(() => undefined);
    return lines;
  }

  watch(key: string, options: object = {}): Promise<Json[]> {
    return this.stream("watch", { create_request: { key: btoa(key), ...options } });
  }

  #post(path: string, request: object, signal: AbortSignal): Promise<Response> {
    const body = JSON.stringify(request);
    return fetch(`http://${this.#address}/v3/${path}`, { method: "POST", body, signal });
  }
}

/** The values of a watch's events, and its errors and cancellations, in order. */
export function valuesOf(lines: readonly Json[]): readonly string[] {
  return lines.flatMap(({ result, error }) => {
    if (error !== undefined || result.canceled) return JSON.stringify(error ?? result);
    return (result.events ?? [result]).flatMap(({ kv }: Json) => (kv ? atob(kv.value ?? "") : []));
  });
}
