import type { ClusterMember, MembershipChange } from "@holdfast/api";
import {
  addressList,
  ENDPOINTS_LENGTH_MAX,
  hexId,
  isWireId,
  type MemberId,
  parseEndpoint,
} from "@holdfast/base";
import { parseAddress } from "@holdfast/config";
import {
  type ClusterHandlers,
  encodeHeader,
  RejectedRequestError,
  type WireHeader,
  type WireMember,
} from "@holdfast/protocol";
import type { ClientServices } from "../../client-services.ts";
import type { Methods } from "../counted-methods.ts";
import { unaryCall } from "../unary-call.ts";

/** etcdserverpb.Cluster. As in etcd, the revision in its headers is 0. */
export function clusterHandlers(services: ClientServices): Methods<ClusterHandlers> {
  const { cluster, headers } = services;
  const { certificates } = services.edge;
  /** etcd's clients show a member without a name as unstarted. */
  const wireMember = ({ isStarted, ...member }: ClusterMember): WireMember => ({
    ID: member.id,
    name: isStarted ? member.name : "",
    peerURLs: certificates.urlsOf("peer", member.peerAddress),
    clientURLs: isStarted ? certificates.urlsOf("client", member.clientEndpoints) : [],
    isLearner: member.isLearner,
  });
  const header = (): WireHeader => encodeHeader(headers.at(0));
  const encodeChange = ({ members }: MembershipChange) => ({
    header: header(),
    members: members.map(wireMember),
  });
  return {
    MemberList: unaryCall({
      serve: ({ linearizable }, { timeoutMs, requireLeader }) =>
        cluster.members({ linearizable, timeoutMs, requireLeader }),
      encode: (members) => ({ header: header(), members: members.map(wireMember) }),
    }),
    MemberAdd: unaryCall({
      serve: ({ peerURLs, isLearner }, context) => {
        const peerAddress = peerAddressOf(peerURLs);
        const given = { name: "", clientAddress: "", peerAddress, learner: isLearner };
        return cluster.change({ kind: "add", ...given }, context);
      },
      encode: (change) => {
        const added = change.members.find(({ id }) => id === change.member);
        return { ...encodeChange(change), member: added === undefined ? null : wireMember(added) };
      },
    }),
    MemberRemove: unaryCall({
      serve: ({ ID }, context) => cluster.change({ kind: "remove", id: memberIdOf(ID) }, context),
      encode: encodeChange,
    }),
    MemberUpdate: unaryCall({
      serve: ({ ID, peerURLs }, context) => {
        const id = memberIdOf(ID);
        const isKnown = (): boolean => cluster.has(id);
        const given = { id, peerAddress: newAddressOf(peerURLs, isKnown), clientAddress: "" };
        return cluster.change({ kind: "update", ...given }, context);
      },
      encode: encodeChange,
    }),
    MemberPromote: unaryCall({
      serve: ({ ID }, context) => cluster.change({ kind: "promote", id: memberIdOf(ID) }, context),
      encode: encodeChange,
    }),
  };
}

/** If the member is unknown and the URLs are malformed, reports the unknown member, like etcd. */
function newAddressOf(peerURLs: readonly string[], isKnown: () => boolean): string {
  try {
    return peerAddressOf(peerURLs);
  } catch (error) {
    if (isKnown()) throw error;
    throw new RejectedRequestError("MEMBER_NOT_FOUND", "member not found");
  }
}

/**
 * Returns the peer addresses of a list of URLs, as the membership has them.
 *
 * @throws RejectedRequestError with etcd's status for malformed URLs
 */
export function peerAddressOf(urls: readonly string[]): string {
  const endpoints = urls.map((url) => {
    const found = parseEndpoint(url.trim());
    if (found?.tls !== undefined && ("path" in found || found.port > 0)) return found;
    throw invalidUrls("expected peer URLs such as http://HOST:PORT");
  });
  const list = addressList(endpoints);
  if (list !== "" && list.length <= ENDPOINTS_LENGTH_MAX) return list;
  throw invalidUrls(`expected peer URLs with 1 to ${ENDPOINTS_LENGTH_MAX} characters in total`);
}

/** Checks that an address is `host:port`. */
export function checkedAddress(address: string): string {
  if (parseAddress(address) === undefined) throw invalidUrls(`${address} is not HOST:PORT`);
  return address;
}

/** @throws RejectedRequestError MEMBER_NOT_FOUND if no member can have this id */
export function memberIdOf(id: string): MemberId {
  const number = Number(id);
  if (isWireId(number) && String(number) === id) return number as MemberId;
  throw new RejectedRequestError("MEMBER_NOT_FOUND", `member ${hexId(BigInt(id))} not found`);
}

function invalidUrls(why: string): RejectedRequestError {
  return new RejectedRequestError("INVALID_MEMBER_URLS", why);
}
