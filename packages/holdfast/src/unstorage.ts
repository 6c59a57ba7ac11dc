// What applications import from "holdfast/unstorage".
export * from "@holdfast/client/unstorage";
