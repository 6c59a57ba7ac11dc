export { checkDirectoryFormat as checkDirectory } from "@holdfast/storage";
