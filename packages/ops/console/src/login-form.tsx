import { messageOf } from "@holdfast/base";
import { useState } from "preact/hooks";
import { chosenKeyspace } from "./address.ts";
import { addLogin, lockedKeyspaces } from "./logins.ts";
import { call } from "./requests.ts";

/** Asks for a user of a named keyspace. If `keyspace` is empty, the user may name one. */
export function LoginForm({ keyspace }: { readonly keyspace: string }) {
  const [failure, setFailure] = useState("");
  const [isBusy, setBusy] = useState(false);
  const submit = async (event: SubmitEvent): Promise<void> => {
    event.preventDefault();
    const given = new FormData(event.currentTarget as HTMLFormElement);
    const name = String(given.get("name"));
    setBusy(true);
    try {
      const { token } = await call<{ readonly token: string }>(
        "/v3/auth/authenticate",
        { name, password: given.get("password") },
        { keyspace: String(given.get("keyspace") ?? keyspace).trim() },
      );
      addLogin(name, token);
    } catch (rejection) {
      setFailure(messageOf(rejection));
    }
    setBusy(false);
  };
  return (
    <div class="log-in">
      <form class="card" onSubmit={(event) => void submit(event)}>
        <h1>{keyspace || "Holdfast"}</h1>
        <p class="muted">
          {lockedKeyspaces.value.get(keyspace) ||
            `This ${keyspace === "" ? "cluster" : "keyspace"} requires a user name and password.`}
        </p>
        <label>
          User
          <input name="name" autocomplete="username" required />
        </label>
        <label>
          Password
          <input name="password" type="password" autocomplete="current-password" required />
        </label>
        {keyspace === "" && (
          <label>
            Keyspace of the user
            <input name="keyspace" placeholder="default" defaultValue={chosenKeyspace()} />
          </label>
        )}
        {failure !== "" && <p role="alert">{failure}</p>}
        <button type="submit" disabled={isBusy}>
          Log in
        </button>
      </form>
    </div>
  );
}
