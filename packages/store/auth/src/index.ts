export { AuditLog } from "./audit-log.ts";
export { Authenticator, nameOf, textOf, tokenOf } from "./authenticator.ts";
export { authorization, logins, RULES, type Rule } from "./authorization.ts";
export { JwtTokens } from "./jwt-tokens.ts";
export { hashPassword } from "./passwords.ts";
export { requestedOperation } from "./requested-keys.ts";
export { keyspaceOfToken } from "./tokens.ts";
