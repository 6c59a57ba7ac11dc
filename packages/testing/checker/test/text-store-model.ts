import { type Model, REJECTED } from "../src/model.ts";

export type TextInput = { readonly key: string } & (
  | { readonly kind: "get" }
  | { readonly kind: "put" | "append"; readonly value: string }
);

/** Only a get has a value. */
export type TextOutput =
  { readonly kind: "get"; readonly value: string } | { readonly kind: "put" | "append" };

/** Keys with text values, and put, append and get. A missing key has the empty text. */
export const textStoreModel: Model<string, TextInput, TextOutput> = {
  partition: ({ key }) => key,
  initial: () => "",
  step(state, input, output) {
    switch (input.kind) {
      case "put":
        return [input.value];
      case "append":
        return [state + input.value];
      case "get":
        return output?.kind !== "get" || output.value === state ? [state] : REJECTED;
    }
  },
  isRead: ({ kind }) => kind === "get",
  key: (state) => state,
  describe(input, output) {
    if (input.kind === "get") {
      return `get ${input.key} → ${output?.kind === "get" ? JSON.stringify(output.value) : "?"}`;
    }
    const response = output === undefined ? " → ?" : "";
    return `${input.kind} ${input.key} ${JSON.stringify(input.value)}${response}`;
  },
  describeState: (state) => JSON.stringify(state),
};
