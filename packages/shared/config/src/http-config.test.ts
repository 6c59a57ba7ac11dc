import { expect, test } from "vitest";
import { parseClusterConfig } from "./parse-cluster-config.ts";

test.each([
  ["allowedOrigins", "app.example"],
  ["allowedOrigins", "https://app.example/page"],
  ["allowedOrigins", "https://*.example"],
  ["allowedOrigins", "null"],
  ["allowedHosts", "db.example:2379"],
  ["allowedHosts", "http://db.example"],
  ["allowedHosts", "*.example"],
])("http.%s rejects %s", (field, value) => {
  const node = '{ id: n1, client: "127.0.0.1:1", peer: "127.0.0.1:2", data: d }';
  const text = `{ cluster: c, http: { ${field}: ["${value}"] }, nodes: [${node}] }`;

  expect(() => parseClusterConfig(text, "file")).toThrow(`http.${field}[0]`);
});
