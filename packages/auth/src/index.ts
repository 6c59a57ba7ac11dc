export { AuditLog } from "./audit-log.ts";
export { Authenticator, nameOf, textOf } from "./authenticator.ts";
export { authorization, logIns, RULES, type Rule } from "./authorization.ts";
export { JwtTokens } from "./jwt-tokens.ts";
export { hashPassword } from "./passwords.ts";
export { requestedOperation } from "./requested-keys.ts";
export { Tokens } from "./tokens.ts";
