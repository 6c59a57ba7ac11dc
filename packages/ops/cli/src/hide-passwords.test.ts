import { expect, test } from "vitest";
import { hidePasswords } from "./hide-passwords.ts";

test.for([
  "get a --user ann:SECRET",
  "--user=ann:SECRET get a",
  "--user ann --password SECRET get a",
  "--password=SECRET get a",
  "--endpoints holdfast://ann:SECRET@host:2379/shop get a",
  "--endpoints=ann:SECRET@host:2379 get a",
  "cluster import etcd://host:2379 --source-user ann:SECRET --source-password SECRET",
  "user add ann:SECRET",
  "etcd -discovery-password SECRET",
  "put mail ann@example.com --user ann --endpoints holdfast://ann@host:2379",
])("only the passwords of %s are hidden", (line) => {
  const args = line.replaceAll("SECRET", "a:b@c=d").split(" ");

  expect(hidePasswords(args).join(" ")).toBe(line.replaceAll("SECRET", "***"));
});
