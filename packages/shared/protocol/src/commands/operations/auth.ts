import { type ByteString, fromByteString, toByteString } from "@holdfast/base";
import type { MessageField } from "../codec/message-codec.ts";
import { bytesAt, choiceAt, type Fields, fieldsOf } from "../codec/message-fields.ts";
import { type OperationFormat, type RevisionResult, revisionResult } from "../operation-format.ts";

/** The UTF-8 bytes of a name, so that names are ordered by their bytes, as in etcd. */
export type UserName = ByteString;
export type RoleName = ByteString;

export type PermissionType = "read" | "write" | "readwrite";

export interface Permission {
  readonly type: PermissionType;
  readonly key: Uint8Array;
  /** As in a range request: empty for `key` alone, a zero byte for no end. */
  readonly rangeEnd: Uint8Array;
}

/** A change of users, roles and permissions (decision 41). */
export interface AuthOperation {
  readonly kind: "auth";
  readonly change: AuthChange;
}

export type AuthChange =
  /** Tokens are bound to `secret`, so they end when authentication is disabled. */
  | { readonly action: "enable"; readonly secret: Uint8Array }
  | { readonly action: "disable" }
  /** `password` is a hash. Empty: the user has no password and cannot log in. */
  | { readonly action: "user-add"; readonly user: UserName; readonly password: Uint8Array }
  | { readonly action: "user-password"; readonly user: UserName; readonly password: Uint8Array }
  | { readonly action: "user-delete"; readonly user: UserName }
  | { readonly action: "user-grant"; readonly user: UserName; readonly role: RoleName }
  | { readonly action: "user-revoke"; readonly user: UserName; readonly role: RoleName }
  | { readonly action: "role-add"; readonly role: RoleName }
  | { readonly action: "role-delete"; readonly role: RoleName }
  | { readonly action: "role-grant"; readonly role: RoleName; readonly permission: Permission }
  | {
      readonly action: "role-revoke";
      readonly role: RoleName;
      readonly range: Pick<Permission, "key" | "rangeEnd">;
    }
  /** A node announces the public key of its tokens. From feature level 6 on. */
  | { readonly action: "token-key"; readonly publicKey: Uint8Array }
  /** Unlike `user-password`, it also works if root has no password. From feature level 7 on. */
  | { readonly action: "root-password"; readonly password: Uint8Array };

/**
 * The encoded fields of each action. An action is encoded as its position here, so new ones are
 * added at the end.
 */
const FIELDS: Readonly<Record<AuthChange["action"], readonly FieldName[]>> = {
  enable: ["secret"],
  disable: [],
  "user-add": ["user", "password"],
  "user-password": ["user", "password"],
  "user-delete": ["user"],
  "user-grant": ["user", "role"],
  "user-revoke": ["user", "role"],
  "role-add": ["role"],
  "role-delete": ["role"],
  "role-grant": ["role", "permission"],
  "role-revoke": ["role", "range"],
  "token-key": ["publicKey"],
  "root-password": ["password"],
};
type FieldName = "secret" | "user" | "password" | "role" | "permission" | "range" | "publicKey";
type Field = string | Uint8Array | Permission | Omit<Permission, "type">;

const ACTIONS = Object.keys(FIELDS) as readonly AuthChange["action"][];
const TYPES: readonly PermissionType[] = ["read", "write", "readwrite"];

export const AUTH: OperationFormat<AuthOperation, RevisionResult<"auth">> = {
  level: 1,
  tag: 12,
  encode(tag, { change }) {
    const { action, ...fields } = change;
    const values = fields as Readonly<Record<FieldName, Field>>;
    return [
      tag,
      ACTIONS.indexOf(action),
      ...FIELDS[action].flatMap((name) => encodeField(values[name])),
    ];
  },
  decode(fields) {
    const action = choiceAt(fields, 1, "action", ACTIONS);
    const found = FIELDS[action].map((name, at) => [name, decodeField(name, fields.slice(2 + at))]);
    const change = { action, ...Object.fromEntries(found) } as AuthChange;
    const operation: AuthOperation = { kind: "auth", change };
    fieldsOf(fields, action, AUTH.encode(AUTH.tag, operation).length);
    return operation;
  },
  validate: () => "auth-operation",
  bytes: ({ change }) => fieldBytes(change),
  result: revisionResult("auth", 14),
  namespace: undefined,
};

function encodeField(field: Field): MessageField[] {
  if (typeof field === "string") return [fromByteString(field)];
  if (field instanceof Uint8Array) return [field];
  return "type" in field ? permissionFields(field) : [field.key, field.rangeEnd];
}

function decodeField(name: FieldName, fields: Fields): Field {
  switch (name) {
    case "user":
    case "role":
      return toByteString(bytesAt(fields, 0, name));
    case "permission":
      return readPermission(fields);
    case "range":
      return { key: bytesAt(fields, 0, "key"), rangeEnd: bytesAt(fields, 1, "range end") };
    default:
      return bytesAt(fields, 0, name);
  }
}

export function permissionFields({ type, key, rangeEnd }: Permission): MessageField[] {
  return [TYPES.indexOf(type), key, rangeEnd];
}

export function readPermission(fields: Fields): Permission {
  const [type, key] = [choiceAt(fields, 0, "type", TYPES), bytesAt(fields, 1, "key")];
  return { type, key, rangeEnd: bytesAt(fields, 2, "range end") };
}

/** The bytes of all names, hashes and keys in a change of users or roles. */
function fieldBytes(field: object | string): number {
  if (typeof field === "string" || field instanceof Uint8Array) return field.length;
  return Object.values(field).reduce((bytes, inner) => bytes + fieldBytes(inner), 0);
}
