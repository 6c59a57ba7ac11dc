export { ETCD_FLAGS, type EtcdFlag } from "./flag-table.ts";
export { type Machine, ownMember } from "./member-addresses.ts";
export { FlagError, ParsedFlags } from "./parsed-flags.ts";
export { dataDirectoryOf, type TranslatedFlags, translateFlags } from "./translate-flags.ts";
