// What applications import from "holdfast/keyv".
export * from "@holdfast/client/keyv";
