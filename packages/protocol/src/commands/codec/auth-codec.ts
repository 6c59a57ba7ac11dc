import { fromByteString, toByteString } from "@holdfast/base";
import type { AuthChange, AuthOperation, Permission, PermissionType } from "../command.ts";
import type { MessageField } from "./message-codec.ts";
import { bytesAt, choiceAt, type Fields, fieldsOf } from "./message-fields.ts";

const AUTH = 12;

/** The encoded fields of each action. An action is encoded as its position here, so new ones are added at the end. */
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
};
type FieldName = "secret" | "user" | "password" | "role" | "permission" | "range";
type Field = string | Uint8Array | Permission | Omit<Permission, "type">;

const ACTIONS = Object.keys(FIELDS) as readonly AuthChange["action"][];
const TYPES: readonly PermissionType[] = ["read", "write", "readwrite"];

/** Encodes a change of users or roles; see docs/reference/formats/commands.md. */
export function authFields({ change }: AuthOperation): MessageField[] {
  const { action, ...fields } = change;
  const values = fields as Readonly<Record<FieldName, Field>>;
  return [AUTH, ACTIONS.indexOf(action), ...FIELDS[action].flatMap((name) => encode(values[name]))];
}

function encode(field: Field): MessageField[] {
  if (typeof field === "string") return [fromByteString(field)];
  if (field instanceof Uint8Array) return [field];
  return "type" in field ? permissionFields(field) : [field.key, field.rangeEnd];
}

/** Decodes a change of users or roles; `undefined` if it is another operation. */
export function readAuthOperation(fields: Fields): AuthOperation | undefined {
  if (fields[0] !== AUTH) return undefined;
  const action = choiceAt(fields, 1, "action", ACTIONS);
  const found = FIELDS[action].map((name, at) => [name, decode(name, fields.slice(2 + at))]);
  const change = { action, ...Object.fromEntries(found) } as AuthChange;
  const operation: AuthOperation = { kind: "auth", change };
  fieldsOf(fields, action, authFields(operation).length);
  return operation;
}

function decode(name: FieldName, fields: Fields): Field {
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
