import { useEffect, useState } from "preact/hooks";
import { address } from "./address.ts";
import { ClusterPoller, cluster } from "./cluster-poller.ts";
import { bestReport } from "./cluster-state.ts";
import { Login } from "./login.tsx";
import { PAGES, type Page } from "./pages.ts";
import { logOut, recognizeVisitor, visitor } from "./requests.ts";

const RETRY_MS = 1_000;

/** The frame of all pages. It shows nothing of the cluster before a login, if one is needed. */
export function App() {
  const { kind } = visitor.value;
  const [rejection, setRejection] = useState<string>();
  useEffect(() => {
    const recognize = (): void => {
      recognizeVisitor().catch((failure: unknown) => {
        if (failure instanceof Error) setRejection(failure.message);
        // A secured node rejects requests without a login, so there is nothing to repeat.
        if (visitor.value.kind === "unknown") setTimeout(recognize, RETRY_MS);
      });
    };
    recognize();
  }, []);
  if (kind === "unknown") {
    const why = rejection === undefined ? "" : ` The last attempt failed: ${rejection}`;
    return <p class="waiting">Connecting…{why}</p>;
  }
  return kind === "must-log-in" ? (
    <main class="log-in">
      <Login />
    </main>
  ) : (
    <Frame />
  );
}

function Frame() {
  const page = useCurrentPage();
  const state = cluster.value;
  const user = visitor.value;
  useEffect(() => {
    const poller = new ClusterPoller();
    poller.start();
    return () => poller.stop();
  }, []);
  useEffect(() => {
    document.title = `${page.title} · Holdfast`;
  }, [page]);
  const report = bestReport(state);
  const shown = PAGES.filter(({ isShown }) => isShown === undefined || (report && isShown(report)));
  return (
    <>
      <header class="top">
        <a class="brand" href="#/overview">
          <Logo />
          Holdfast
        </a>
        <nav aria-label="Pages">
          {shown.map(({ path, title }) => (
            <a key={path} href={`#/${path}`} aria-current={path === page.path ? "page" : undefined}>
              {title}
            </a>
          ))}
        </nav>
        {user.kind === "user" && (
          <button type="button" class="quiet" onClick={() => logOut()}>
            Log out {user.name}
          </button>
        )}
      </header>
      <main>
        <page.Content />
      </main>
    </>
  );
}

function useCurrentPage(): Page {
  const { path } = address.value;
  return PAGES.find((page) => page.path === path) ?? (PAGES[0] as Page);
}

function Logo() {
  return (
    <svg viewBox="0 0 32 32" width="22" height="22" aria-hidden="true">
      <path d="M16 8 8 23h16z" fill="none" stroke="currentColor" stroke-width="3" />
      <circle cx="16" cy="7.500" r="5" fill="currentColor" />
      <circle cx="7" cy="23.500" r="5" fill="currentColor" />
      <circle cx="25" cy="23.500" r="5" fill="currentColor" />
    </svg>
  );
}
