export { explain } from "./explain.ts";
export { HistoryRecorder } from "./history-recorder.ts";
export { checkKeyValueHistory, type KeyValueVerdict } from "./key-value-history.ts";
export { checkLinearizable } from "./linearizable.ts";
export { type History, type Model, type Operation, REJECTED } from "./model.ts";
export { keyValueModel } from "./models/key-value-model.ts";
export type {
  KeyAction,
  KeyComparison,
  KeyValueInput,
  KeyValueOutput,
  ObservedKey,
} from "./models/key-value-operation.ts";
