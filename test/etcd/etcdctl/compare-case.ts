import type { MethodDefinition } from "@grpc/grpc-js";
import { CLIENT_DEFINITION } from "@holdfast/protocol";
import { eventually } from "@holdfast/testkit";
import { plainOf } from "../responses/plain-value.ts";
import type { EtcdctlCase } from "./etcdctl-case.ts";
import { normaliseOutput, type OwnTexts } from "./normalise-output.ts";
import { type EtcdctlRun, runEtcdctl } from "./run-etcdctl.ts";

const ENOUGH_WITHIN_MS = 15_000;

/** Runs etcdctl against one of the two stores. */
export class EtcdctlSide {
  readonly #own: OwnTexts;
  #lease = "0";

  constructor(own: OwnTexts) {
    this.#own = own;
  }

  /** Runs a case. The results of both stores are equal if the stores behave alike. */
  async run(one: EtcdctlCase): Promise<object> {
    const { until, untilOther } = one;
    if (until?.test("") === true)
      throw new Error(`${until} would stop etcdctl before it prints, so nothing would be compared`);
    const enough =
      until === undefined && untilOther === undefined
        ? undefined
        : (printed: () => string) => this.#enough(one, printed);
    const args = this.#filledIn(one.args);
    const run = await runEtcdctl({ args, input: one.input, enough });
    this.#lease = /lease (\w+) granted/.exec(run.stdout.toString())?.[1] ?? this.#lease;
    return {
      code: run.code,
      stdout: this.#stdout(run, one),
      stderr: this.#text(run.stderr, one),
    };
  }

  async #enough({ until, untilOther }: EtcdctlCase, printed: () => string): Promise<void> {
    const look = async (): Promise<boolean> => {
      if (until?.test(printed()) === true) return true;
      if (untilOther === undefined) return false;
      const { stdout } = await runEtcdctl({ args: this.#filledIn(untilOther.args) });
      return untilOther.prints.test(stdout.toString());
    };
    await eventually(look, { within: ENOUGH_WITHIN_MS, what: "the expected output of etcdctl" });
  }

  #filledIn(args: readonly string[]): string[] {
    const { endpoints, directory } = this.#own;
    const filled = args.map((arg) =>
      arg
        .replace("{lease}", this.#lease)
        .replace("{client}", endpoints[0] ?? "")
        .replace("{directory}", directory),
    );
    return [`--endpoints=${endpoints.join(",")}`, ...filled];
  }

  #stdout({ stdout }: EtcdctlRun, one: EtcdctlCase): unknown {
    if (one.prints === undefined) return this.#text(stdout.toString(), one);
    return this.#text(JSON.stringify(plainOf(decoded(stdout, one.prints))), one);
  }

  #text(text: string, { own }: EtcdctlCase): string {
    const normal = normaliseOutput(text, this.#own);
    return own === undefined ? normal : normal.replaceAll(own, "(own)");
  }
}

/** Decodes the response of a method. */
function decoded(bytes: Buffer, method: string): unknown {
  const [service = "", name = ""] = method.split(".");
  const methods = CLIENT_DEFINITION[`etcdserverpb.${service}`] as unknown as Readonly<
    Record<string, MethodDefinition<unknown, unknown>>
  >;
  const found = methods[name];
  if (found === undefined) throw new Error(`there is no method ${method}`);
  return found.responseDeserialize(bytes);
}
