import { mkdtemp, rm, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { silentLogger } from "@holdfast/base";
import { expect, onTestFinished, test } from "vitest";
import {
  type CertificateRequest,
  createAuthority,
  createRevocationList,
  issueCertificate,
} from "../src/create/create-certificates.ts";
import { CertificateFiles, type CertificateUse } from "../src/index.ts";

const inDays = (days: number): Date => new Date(Date.now() + days * 24 * 3_600_000);
const lasting = (days: number) => ({ notBefore: inDays(-9), notAfter: inDays(days) });

const root = await createAuthority({ name: "root", ...lasting(500), pathLength: 1 });
const middle = await createAuthority({ name: "middle", ...lasting(500), parent: root });
const ending = await createAuthority({ name: "ending", ...lasting(2) });
const ended = await createAuthority({ name: "ended", ...lasting(-1) });

const CLIENT: CertificateUse = { host: "db.example" };
const PEER: CertificateUse = { ...CLIENT, isPeer: true, allowedNames: ["node"] };

type Texts = Readonly<Partial<Record<"certificate" | "key" | "ca" | "crl", string>>>;

function issue(request: Partial<CertificateRequest> = {}, by = root) {
  return issueCertificate(by, { name: "node", hosts: ["db.example"], ...lasting(365), ...request });
}

/** Opens good files, except for `texts`. */
async function open(use: CertificateUse, texts: Texts = {}, checkMs = 3_600_000) {
  const directory = await mkdtemp(join(tmpdir(), "holdfast-tls-"));
  onTestFinished(() => rm(directory, { recursive: true, force: true }));
  const at = (name: string): string => join(directory, name);
  const write = (changed: Texts) =>
    Promise.all(Object.entries(changed).map(([name, text]) => writeFile(at(name), text)));
  await write({ ...(await issue()), ca: root.certificate, ...texts });
  const paths = {
    certFile: at("certificate"),
    keyFile: at("key"),
    trustedCaFile: at("ca"),
    crlFile: texts.crl && at("crl"),
  };
  const files = await CertificateFiles.open(paths, { ...use, logger: silentLogger, checkMs });
  onTestFinished(() => files.close());
  const renew = (changed: Texts) => write(changed).then(() => files.refresh());
  return { files, renew };
}

const listOf = (by = root, days = 1) => createRevocationList(by, [], inDays(days));
const revoked = await issue();

test.each<readonly [string, CertificateUse, Texts]>([
  ["a peer without clientAuth", PEER, await issue({ usages: ["serverAuth"] })],
  ["a peer without serverAuth", PEER, await issue({ usages: ["clientAuth"] })],
  ["a client port without serverAuth", CLIENT, await issue({ usages: ["clientAuth"] }, middle)],
  ["a different host", CLIENT, await issue({ hosts: ["other.example"] })],
  ["a name that is not allowed", PEER, await issue({ name: "other" })],
  ["a start in the future", CLIENT, await issue({ notBefore: inDays(1) })],
  ["a foreign CA", PEER, await issue({}, ending)],
  ["a missing intermediate CA", PEER, await issue({}, middle)],
  ["an expired CA", PEER, { ...(await issue({}, ended)), ca: ended.certificate }],
  ["an expired CA of the clients", CLIENT, { ca: ended.certificate }],
  [
    "a revoked peer",
    PEER,
    { ...revoked, crl: await createRevocationList(root, [revoked], inDays(1)) },
  ],
  ["an expired list of peers", PEER, { crl: await listOf(root, -1) }],
  ["an expired list of clients", CLIENT, { crl: await listOf(root, -1) }],
  ["a list without the root CA", CLIENT, { ca: middle.certificate, crl: await listOf(middle) }],
])("%s is reported at the start, and does not replace good files", async (_, use, texts) => {
  const { files, renew } = await open(use, texts.crl ? { crl: await listOf() } : {});
  const { options, problems } = files;

  await renew(texts);

  expect(problems).toEqual([]);
  expect(files.options).toBe(options);
  expect(files.rejection).toMatchSnapshot();
  expect((await open(use, texts)).files.problems.join()).toContain(files.rejection);
});

test.each<readonly [string, CertificateUse, Texts]>([
  [
    "a client port with only serverAuth, of an unknown CA",
    CLIENT,
    await issue({ usages: ["serverAuth"] }, middle),
  ],
  [
    "a peer with only an intermediate CA",
    PEER,
    { ...(await issue({}, middle)), ca: middle.certificate },
  ],
  [
    "a peer with the lists of two CAs",
    PEER,
    {
      ...(await issue({}, middle)),
      ca: root.certificate + middle.certificate,
      crl: (await listOf(root)) + (await listOf(middle)),
    },
  ],
])("%s has no problem", async (_, use, texts) => {
  expect((await open(use, texts)).files.problems).toEqual([]);
});

test.each<readonly [string, CertificateUse, Texts, number]>([
  [
    "the own CA",
    PEER,
    { ...(await issue({}, ending)), ca: root.certificate + ending.certificate },
    2,
  ],
  ["the only CA of the clients", CLIENT, { ca: ending.certificate }, 2],
  ["no CA that was replaced", PEER, { ca: ended.certificate + root.certificate }, 365],
])("the days that are left include %s", async (_, use, texts, days) => {
  expect((await open(use, texts)).files.daysLeft).toBeCloseTo(days, 1);
});

test("a problem that the old files have too does not stop a renewal", async () => {
  const hosts = ["load-balancer.example"];
  const { files, renew } = await open(CLIENT, await issue({ hosts }));
  const renewed = await issue({ hosts });

  await renew(renewed);

  expect(files.options.cert).toBe(renewed.certificate);
});

test("a certificate of a CA whose clock is ahead is used when it becomes valid", async () => {
  const { files, renew } = await open(PEER, {}, 100);
  const renewed = await issue({ notBefore: new Date(Date.now() + 1_500) });

  await renew(renewed);

  await expect.poll(() => files.options.cert, { timeout: 10_000 }).toBe(renewed.certificate);
  expect(files.rejection).toBeUndefined();
});
