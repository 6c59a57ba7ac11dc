import { expect, test } from "vitest";
import { type HashReply, hashVerdict } from "./hash-verdict.ts";

function up(given: { hash?: number; revision?: number; compactRevision?: number }): HashReply {
  return { kind: "up", endpoint: "n", hash: 7, revision: 9, compactRevision: -1, ...given };
}

const down: HashReply = { kind: "down", endpoint: "n", reason: "refused" };

test.each([
  { answers: [up({}), up({}), up({})], state: "agree" },
  { answers: [up({}), up({ hash: 8 }), up({})], state: "differ" },
  { answers: [up({}), up({ hash: 8, compactRevision: 4 })], state: "unclear" },
  { answers: [up({}), down, up({})], state: "unclear" },
  { answers: [up({}), up({ hash: 8 }), down], state: "differ" },
  { answers: [up({})], state: "unclear" },
  { answers: [up({}), up({ hash: 8, compactRevision: 4 }), down], state: "unclear" },
  { answers: [down, down], state: "unclear" },
])("case %#: $state", ({ answers, state }) => {
  const verdict = hashVerdict(answers);

  expect(verdict.state).toBe(state);
  expect(verdict.sentence).toMatchSnapshot();
});
