import { createHash, randomUUID } from "node:crypto";
import { cookies } from "next/headers";
import { getStore } from "./store.js";

const SESSION_SECONDS = 3600;

export const digest = (text) => createHash("sha256").update(text).digest();
// Only hashes are stored, so a leaked backup exposes no session.
const keyOf = (token) => `sessions/${digest(token).toString("hex")}`;

export async function logIn(name) {
  const token = randomUUID();
  await (await getStore()).put(keyOf(token), name, { ttlSeconds: SESSION_SECONDS });
  const secure = process.env.NODE_ENV === "production";
  (await cookies()).set("session", token, { httpOnly: true, sameSite: "lax", secure });
}

export async function currentUser() {
  const token = (await cookies()).get("session")?.value;
  return token && (await (await getStore()).get(keyOf(token)))?.text();
}

export async function logOut() {
  const token = (await cookies()).get("session")?.value;
  if (token) await (await getStore()).delete(keyOf(token));
}
