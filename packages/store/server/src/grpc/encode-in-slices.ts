import type { MethodDefinition, ServiceDefinition } from "@grpc/grpc-js";
import { SLICES } from "../requests/shared-slices.ts";

/**
 * Lets the handlers of these methods return responses that are already encoded: a buffer, or in a
 * stream also its parts.
 */
export function acceptEncoded(
  service: ServiceDefinition,
  names: readonly string[],
): ServiceDefinition {
  const methods = names.map((name) => {
    const method = service[name] as MethodDefinition<object, object>;
    const responseSerialize = (response: object): Buffer | readonly Buffer[] =>
      Buffer.isBuffer(response) || Array.isArray(response)
        ? response
        : method.responseSerialize(response);
    return [name, { ...method, responseSerialize }];
  });
  return { ...service, ...Object.fromEntries(methods) } as ServiceDefinition;
}

/**
 * Encodes a large response part by part, so that other calls are not delayed (decision 4).
 * Concatenated protobuf messages are one message: repeated fields are appended.
 */
export async function encodeInSlices(
  parts: Iterable<object>,
  { service, method }: { readonly service: ServiceDefinition; readonly method: string },
): Promise<Buffer> {
  const { responseSerialize } = service[method] as MethodDefinition<object, object>;
  const slices: Buffer[] = [];
  for (const part of parts) {
    slices.push(responseSerialize(part));
    await SLICES.pause();
  }
  return concatInSlices(slices);
}

/**
 * Does the same as `Buffer.concat`, which would block the event loop too long for a large response.
 */
export async function concatInSlices(slices: readonly Buffer[]): Promise<Buffer> {
  const whole = Buffer.allocUnsafe(slices.reduce((bytes, { length }) => bytes + length, 0));
  let at = 0;
  for (const slice of slices) {
    at += slice.copy(whole, at);
    if (SLICES.isOver) await SLICES.next();
  }
  return whole;
}
