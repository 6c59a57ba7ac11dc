import {
  type ServerWritableStream,
  status,
  type UntypedServiceImplementation,
} from "@grpc/grpc-js";
import { excerpt } from "@holdfast/grpc-http2";
import type { HealthHandlers, WireHealth, WireHealthRequest } from "@holdfast/protocol";

type Watcher = ServerWritableStream<WireHealthRequest, WireHealth>;

/** grpc.health.v1.Health. Only the whole server has a status, which is that of the service "". */
export class GrpcHealth {
  readonly #watchers = new Set<Watcher>();
  #isServing = false;

  readonly handlers: HealthHandlers & UntypedServiceImplementation = {
    Check: ({ request: { service } }, answer) => {
      if (service === "") return answer(null, this.#respond());
      const details = `Health status unknown for service ${excerpt(service)}`;
      return answer({ code: status.NOT_FOUND, details });
    },
    Watch: (call) => {
      if (call.request.service !== "") return void call.write({ status: "SERVICE_UNKNOWN" });
      this.#watchers.add(call);
      call.on("cancelled", () => this.#watchers.delete(call));
      return void call.write(this.#respond());
    },
    List: (_call, answer) => answer(null, { statuses: { "": this.#respond() } }),
  };

  set isServing(isServing: boolean) {
    this.#isServing = isServing;
    for (const watcher of this.#watchers) watcher.write(this.#respond());
  }

  #respond(): WireHealth {
    return { status: this.#isServing ? "SERVING" : "NOT_SERVING" };
  }
}
