// Converts the data of the two development builds before version 0.1.0 (decision 20). Their formats
// use the same version numbers as those of the releases, so a serving node never loads this folder.
export { withConvertedBackup } from "./continuous-backup.ts";
export { developmentDirectories, withConvertedDirectories } from "./directories.ts";
