export { ETCD_FLAGS, type EtcdFlag } from "./flag-table.ts";
export { FlagError, GivenFlags } from "./given-flags.ts";
export { type Machine, ownMember } from "./member-addresses.ts";
export { dataDirectoryOf, type TranslatedFlags, translateFlags } from "./translate-flags.ts";
