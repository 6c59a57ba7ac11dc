import { type ServiceDefinition, status, type UntypedHandleCall } from "@grpc/grpc-js";
import { type Logger, messageOf } from "@holdfast/base";
import type { ServedMethods, StreamCall } from "@holdfast/grpc-http2";
import { CLIENT_DEFINITION } from "@holdfast/protocol";
import type { Reflection } from "@holdfast/protocol/reflection";

const SERVICES = [
  "grpc.reflection.v1.ServerReflection",
  "grpc.reflection.v1alpha.ServerReflection",
] as const;
const METHOD = "ServerReflectionInfo";
/** A request contains a name, or a name and a number. */
const REQUEST_BYTES_MAX = 4_096;

/** Adds server reflection. It loads with the first request, because most nodes never get one. */
export function addLazyReflection(methods: ServedMethods, logger: Logger): void {
  let loading: Promise<Reflection> | undefined;
  const serve = (call: StreamCall): void => {
    loading ??= import("@holdfast/protocol/reflection").then(
      (loaded) => new loaded.Reflection(CLIENT_DEFINITION),
    );
    loading
      .then((reflection) => respondInOrder(call, reflection))
      .catch((failure: unknown) => {
        logger.error({ failure: messageOf(failure) }, "a reflection call failed");
        call.end();
      });
  };
  for (const name of SERVICES) {
    methods.addService(rawService(`/${name}/${METHOD}`), {
      [METHOD]: serve as unknown as UntypedHandleCall,
    });
  }
}

/**
 * Answers each request after the previous response is sent. The responses count as rationed work of
 * the connection.
 */
function respondInOrder(call: StreamCall, reflection: Reflection): void {
  const { budget } = call.connection;
  let isBusy = false;
  const respond = (request: Buffer): void => {
    if (call.isOver) return;
    try {
      if (request.length > REQUEST_BYTES_MAX) {
        throw new Error(`the request exceeds ${REQUEST_BYTES_MAX} bytes`);
      }
      const response = reflection.answer(request);
      // The node copies each byte of the response twice.
      budget.ration(2 * response.length);
      call.write(response, () => {
        isBusy = false;
        if (call.readableEnded) call.end();
        else call.resume();
      });
    } catch (error) {
      call.emit("error", { code: status.INVALID_ARGUMENT, details: messageOf(error) });
    }
  };
  call.on("data", (request: Buffer) => {
    isBusy = true;
    call.pause();
    budget.wait(() => respond(request));
  });
  call.on("end", () => {
    if (!isBusy) call.end();
  });
}

function rawService(path: string): ServiceDefinition {
  const unchanged = (bytes: Buffer): Buffer => bytes;
  return {
    [METHOD]: {
      path,
      requestStream: true,
      responseStream: true,
      requestSerialize: unchanged,
      requestDeserialize: unchanged,
      responseSerialize: unchanged,
      responseDeserialize: unchanged,
    },
  };
}
