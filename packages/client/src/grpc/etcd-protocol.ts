import { loadPackageDefinition } from "@grpc/grpc-js";
import { CLIENT_DEFINITION, type EtcdProtocol } from "@holdfast/protocol";
import type { KeyValue } from "@holdfast/protocol/commands";

let etcdProtocol: EtcdProtocol | undefined;

export function loadEtcdProtocol(): EtcdProtocol {
  etcdProtocol ??= loadPackageDefinition(CLIENT_DEFINITION) as unknown as EtcdProtocol;
  return etcdProtocol;
}

/** `mvccpb.KeyValue` as gRPC delivers it. */
export interface WireKeyValue {
  readonly key: Uint8Array;
  readonly value: Uint8Array;
  readonly create_revision: string;
  readonly mod_revision: string;
  readonly version: string;
  readonly lease: string;
}

export function decodeKeyValue(wire: WireKeyValue): KeyValue {
  return {
    key: wire.key,
    value: wire.value,
    createRevision: Number(wire.create_revision),
    modRevision: Number(wire.mod_revision),
    version: Number(wire.version),
    lease: BigInt(wire.lease),
  };
}
