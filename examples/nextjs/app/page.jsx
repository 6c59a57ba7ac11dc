import { currentUser } from "../lib/sessions.js";

export default async function Page() {
  const user = await currentUser();
  return user ? (
    <form method="post" action="/logout">
      <p>{`Hello, ${user}`}</p>
      <button type="submit">Log out</button>
    </form>
  ) : (
    <form method="post" action="/login">
      <input name="name" placeholder="name" required />
      <input name="password" placeholder="password" type="password" required />
      <button type="submit">Log in</button>
    </form>
  );
}
