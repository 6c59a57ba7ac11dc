import { expect, test } from "vitest";
import { type HashReply, hashVerdict } from "./hash-verdict.ts";

function up(given: { hash?: number; revision?: number; compactRevision?: number }): HashReply {
  return { kind: "up", endpoint: "n", hash: 7, revision: 9, compactRevision: -1, ...given };
}

const down: HashReply = { kind: "down", endpoint: "n", reason: "refused" };

test.each([
  {
    answers: [up({}), up({}), up({})],
    state: "agree",
    sentence: "AGREE: 3 nodes have identical data up to revision 9",
  },
  {
    answers: [up({}), up({ hash: 8 }), up({})],
    state: "differ",
    sentence: "DIFFER: nodes have different data at the same revision",
  },
  {
    answers: [up({}), up({ hash: 8, compactRevision: 4 })],
    state: "unclear",
    sentence: "UNCLEAR: the nodes had different compact revisions; rerun the command",
  },
  {
    answers: [up({}), down, up({})],
    state: "unclear",
    sentence: "UNCLEAR: 2 of 3 nodes responded, and their data matches",
  },
  {
    answers: [up({}), up({ hash: 8 }), down],
    state: "differ",
    sentence: "DIFFER: nodes have different data at the same revision",
  },
  {
    answers: [up({})],
    state: "unclear",
    sentence: "UNCLEAR: there is only one node, so nothing to compare",
  },
  {
    answers: [up({}), up({ hash: 8, compactRevision: 4 }), down],
    state: "unclear",
    sentence: "UNCLEAR: 2 of 3 nodes responded",
  },
  {
    answers: [down, down],
    state: "unclear",
    sentence: "UNCLEAR: 0 of 2 nodes responded",
  },
])("$sentence", ({ answers, state, sentence }) => {
  expect(hashVerdict(answers)).toEqual({ state, sentence });
});
