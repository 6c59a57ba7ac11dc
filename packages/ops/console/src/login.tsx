import { useState } from "preact/hooks";
import { logIn, visitor } from "./requests.ts";

/** Asks for a user of the cluster, or of a named keyspace. */
export function Login({ keyspace = "" }: { readonly keyspace?: string }) {
  const who = visitor.value;
  const [failure, setFailure] = useState("");
  const [isBusy, setBusy] = useState(false);
  const submit = async (event: SubmitEvent): Promise<void> => {
    event.preventDefault();
    const given = new FormData(event.currentTarget as HTMLFormElement);
    setBusy(true);
    try {
      await logIn(String(given.get("name")), String(given.get("password")), keyspace);
    } catch (rejection) {
      setFailure((rejection as Error).message);
      setBusy(false);
    }
  };
  const reason = who.kind === "must-log-in" ? who.reason : "";
  return (
    <form class="card" onSubmit={(event) => void submit(event)}>
      <h1>{keyspace || "Holdfast"}</h1>
      <p class="muted">
        {reason ||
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
      {failure !== "" && <p role="alert">{failure}</p>}
      <button type="submit" disabled={isBusy}>
        Log in
      </button>
    </form>
  );
}
