import { timingSafeEqual } from "node:crypto";
import { digest, logIn } from "../../lib/sessions.js";
import { getStore } from "../../lib/store.js";

const ATTEMPTS_MAX = 5;
const WINDOW_SECONDS = 300;

export async function POST(request) {
  const form = await request.formData();
  const name = String(form.get("name")).slice(0, 100);
  const store = await getStore();

  // The first attempt sets the TTL, and later ones keep it.
  const attempts = await store.add(`attempts/${name}`, 1, { ttlSeconds: WINDOW_SECONDS });
  if (attempts.value > ATTEMPTS_MAX) {
    const headers = { "retry-after": `${(await store.timeToLive(`attempts/${name}`)) ?? 0}` };
    return new Response("too many attempts", { status: 429, headers });
  }

  // All names share one password. Check your own users here.
  const { PASSWORD } = process.env;
  if (!PASSWORD || !timingSafeEqual(digest(String(form.get("password"))), digest(PASSWORD)))
    return new Response("wrong password", { status: 403 });
  await logIn(name);
  return new Response(null, { status: 303, headers: { location: "/" } });
}
