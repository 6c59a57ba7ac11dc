import { expect, test } from "vitest";
import { uncodedProblems } from "./uncoded-problems.ts";

test.each([
  ["the certificate of the peer port has expired", { port: "peer", ca: "", daysLeft: 0 }],
  ['the CA "x" of the client port expires in 9 days', { port: "client", ca: "x", daysLeft: 9 }],
  ["the certificate of the peer port expires in 0 days", { port: "peer", ca: "", daysLeft: 0.5 }],
])("a certificate warning of version 0.4.0 is recognized: %s", (text, fields) => {
  const { warnings } = uncodedProblems({ warnings: [text], restartProblems: [], putsRefused: "" });

  expect(warnings).toMatchObject([{ code: "certificate-expiry", ...fields }]);
});
