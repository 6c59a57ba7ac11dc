#!/usr/bin/env bash
# @peculiar/x509 3.1.0: `X509Crl.toString("pem")` returns a revocation list that OpenSSL, and so Node.js, does not read.
#
# The text begins with `-----BEGIN CRL-----`. RFC 7468 (section 6) and OpenSSL use the label `X509 CRL`. One would expect that Node's
# TLS functions accept the list, as they accept the library's certificates and keys. With the other label the same bytes are read.
#
# Seen with Node.js 20.20:
#   -----BEGIN CRL-----
#   label "CRL": Failed to parse CRL
#   label "X509 CRL": accepted
source "$(dirname "$0")/setup.bash"
install_packages @peculiar/x509 reflect-metadata
cat >check.mjs <<'JS'
import "reflect-metadata";
import { createSecureContext } from "node:tls";
import { X509CertificateGenerator, X509CrlGenerator } from "@peculiar/x509";

const signingAlgorithm = { name: "ECDSA", namedCurve: "P-256", hash: "SHA-256" };
const keys = await crypto.subtle.generateKey(signingAlgorithm, true, ["sign", "verify"]);
const authority = await X509CertificateGenerator.createSelfSigned({
  name: "CN=authority",
  keys,
  signingAlgorithm,
});
const list = await X509CrlGenerator.create({
  issuer: authority.subjectName,
  thisUpdate: new Date(),
  nextUpdate: new Date(Date.now() + 86_400_000),
  entries: [],
  signingAlgorithm,
  signingKey: keys.privateKey,
});
const text = list.toString("pem");
console.log(text.split("\n")[0]);
const isRead = (label, crl) => {
  try {
    createSecureContext({ crl });
    console.log(`label "${label}": accepted`);
    return true;
  } catch (failure) {
    console.log(`label "${label}": ${failure.message}`);
    return false;
  }
};
const asItIs = isRead("CRL", text);
const changed = isRead("X509 CRL", text.replace(/(BEGIN|END) CRL/g, "$1 X509 CRL"));
process.exitCode = !asItIs && changed ? 0 : 1;
JS
node check.mjs
