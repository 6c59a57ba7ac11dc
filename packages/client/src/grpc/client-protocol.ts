import { type ChannelCredentials, type ChannelOptions, loadPackageDefinition } from "@grpc/grpc-js";
import {
  type AdminClient,
  CLIENT_DEFINITION,
  type EtcdProtocol,
  type KeyspacesProtocol,
  type SessionClient,
} from "@holdfast/protocol";
import type { KeyValue } from "@holdfast/protocol/commands";

type ClientClass<Client> = new (
  address: string,
  credentials: ChannelCredentials,
  options: ChannelOptions,
) => Client;

type ClientProtocol = EtcdProtocol &
  KeyspacesProtocol & {
    readonly holdfast: {
      readonly v1: {
        readonly Admin: ClientClass<AdminClient>;
        readonly Session: ClientClass<SessionClient>;
      };
    };
  };

let protocol: ClientProtocol | undefined;

/** Returns the client classes of all services on the client port. */
export function loadProtocol(): ClientProtocol {
  protocol ??= loadPackageDefinition(CLIENT_DEFINITION) as unknown as ClientProtocol;
  return protocol;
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
