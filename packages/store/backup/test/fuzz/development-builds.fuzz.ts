import { codeOf } from "@holdfast/base";
import { type FuzzTarget, mutateBytes } from "@holdfast/base/fuzz";
import { CorruptRowError } from "@holdfast/state-machine";
import { packPeerData } from "@holdfast/transport";
import { developmentHistories } from "../../src/archive/development-names.ts";
import { membersOf } from "../../src/development-builds/membership.ts";
import { RowConverter } from "../../src/development-builds/rows.ts";

const MEMBERS = [[1], [], [], [], false, [[1, "n1", "0".repeat(32), "a:1", "a:2"]]];
const SAMPLES = [
  Buffer.concat([Uint8Array.of(1), packPeerData(MEMBERS)]),
  Buffer.concat([Uint8Array.of(3), packPeerData([12, ...MEMBERS, []])]),
  Buffer.concat([Uint8Array.of(1, 2)], 38),
  Buffer.from(`ab/log/${"0000000000000002-".repeat(3)}2027-01-05T211226.712Z`),
];
/** The kinds of rows that the converter changes. */
const KINDS = ["\x01", "\x03", "\x08", "\x09"];

export const DEVELOPMENT_BUILDS_TARGET: FuzzTarget = {
  name: "development-builds",
  inputCount: 1_000,
  make: (random) => mutateBytes(random, SAMPLES),
  check(input) {
    developmentHistories([Buffer.from(input).toString()]);
    const rows = KINDS.map((kind) => ({ key: `\0\x01${kind}`, value: input }));
    const conversions = rows.map((row) => () => new RowConverter().convert([row]));
    for (const decode of [() => membersOf(input), ...conversions]) {
      try {
        decode();
      } catch (error) {
        if (!(error instanceof CorruptRowError) && codeOf(error) !== "MALFORMED_PEER_DATA")
          throw error;
      }
    }
  },
};
