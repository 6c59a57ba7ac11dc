import type {
  Change,
  DeleteResponse,
  EndpointStatus,
  Entry,
  PutResponse,
  RangeResponse,
  TxnBranchResponse,
  TxnResponse,
} from "@holdfast/client";
import type { HashReply } from "../hash/hash-verdict.ts";
import { asText } from "./printable.ts";

// The field names are etcd's, except `holdfast` in the status, and 64-bit numbers are strings as in
// its JSON. In contrast to etcd, keys and values are text if they are UTF-8; otherwise they are
// base64 in a field with the suffix `_base64`.

/** An object for `JSON.stringify`. */
export type Json = { readonly [name: string]: unknown };

export function rangeJson({ revision, entries, more, count }: RangeResponse): Json {
  return { header: header(revision), kvs: entries.map(entryJson), more, count: String(count) };
}

export function putJson({ revision, previous }: PutResponse): Json {
  return {
    header: header(revision),
    ...(previous === undefined ? {} : { prev_kv: entryJson(previous) }),
  };
}

export function deleteJson({ revision, deleted, previous }: DeleteResponse): Json {
  return {
    header: header(revision),
    deleted: String(deleted),
    ...(previous.length === 0 ? {} : { prev_kvs: previous.map(entryJson) }),
  };
}

export function txnJson({ revision, succeeded, answers }: TxnResponse): Json {
  return { header: header(revision), succeeded, responses: answers.map(responseJson) };
}

export function changeJson({ kind, keyBytes, revision, entry, previous }: Change): Json {
  const deleted = { ...bytesJson("key", keyBytes), mod_revision: String(revision) };
  return {
    type: kind === "put" ? "PUT" : "DELETE",
    kv: entry === undefined ? deleted : entryJson(entry),
    ...(previous === undefined ? {} : { prev_kv: entryJson(previous) }),
  };
}

export function statusJson(status: EndpointStatus): Json {
  if (status.kind === "down") return { endpoint: status.endpoint, error: status.reason };
  const { description } = status;
  return {
    endpoint: status.endpoint,
    ...(description === undefined
      ? {}
      : { holdfast: { ...description, problems: status.problems } }),
    status: {
      header: {
        cluster_id: String(status.clusterId),
        member_id: String(status.memberId),
        revision: String(status.revision),
        raft_term: String(status.raftTerm),
      },
      version: status.version,
      dbSize: String(status.stateBytes),
      leader: String(status.leaderId),
      raftIndex: String(status.raftIndex),
      raftTerm: String(status.raftTerm),
      raftAppliedIndex: String(status.raftAppliedIndex),
      isLearner: status.isLearner,
      errors: status.errors,
    },
  };
}

export function compactJson(revision: number): Json {
  return { header: header(revision) };
}

export function hashJson(response: HashReply): Json {
  const { endpoint } = response;
  if (response.kind === "down") return { endpoint, error: response.reason };
  const { hash, revision, compactRevision } = response;
  return {
    endpoint,
    hashKv: { hash, compact_revision: String(compactRevision), hash_revision: String(revision) },
  };
}

function responseJson(response: TxnBranchResponse): Json {
  switch (response.kind) {
    case "put":
      return { response_put: putJson(response) };
    case "add":
      return { response_put: putJson({ ...response, kind: "put", previous: undefined }) };
    case "delete":
      return { response_delete_range: deleteJson(response) };
    case "range":
      return { response_range: rangeJson(response) };
    case "txn":
      return { response_txn: txnJson(response) };
  }
}

export function entryJson(entry: Entry): Json {
  return {
    ...bytesJson("key", entry.keyBytes),
    create_revision: String(entry.createRevision),
    mod_revision: String(entry.modRevision),
    version: String(entry.version),
    ...bytesJson("value", entry.value),
    lease: String(entry.lease),
  };
}

export function bytesJson(name: string, bytes: Uint8Array): Json {
  const text = asText(bytes);
  if (text !== undefined) return { [name]: text };
  return { [`${name}_base64`]: Buffer.from(bytes).toString("base64") };
}

function header(revision: number): Json {
  return { revision: String(revision) };
}
