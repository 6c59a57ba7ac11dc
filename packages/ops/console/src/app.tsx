import { messageOf } from "@holdfast/base";
import { useEffect, useState } from "preact/hooks";
import { address, chosenKeyspace, isOfKeyspace, linkTo } from "./address.ts";
import { ClusterPoller, cluster } from "./cluster-poller.ts";
import { LoginForm } from "./login-form.tsx";
import { forgetClusterLogin, lockedKeyspaces, loginFor, logins, logOut } from "./logins.ts";
import type { NodeReport } from "./node-report.ts";
import { PAGES, type Page } from "./pages.ts";
import { get } from "./requests.ts";

const RETRY_MS = 1_000;

/** The frame of all pages. It shows nothing of the cluster before a login, if one is needed. */
export function App() {
  const [isConnected, setConnected] = useState(false);
  const [failure, setFailure] = useState<string>();
  const isLocked = lockedKeyspaces.value.has("");
  useEffect(() => {
    // Finds out whether authentication is on. This works without a quorum.
    const connect = async (): Promise<void> => {
      try {
        const report = await get<NodeReport>(`/console/node?since=${Number.MAX_SAFE_INTEGER}`);
        if (!report.isSecured) forgetClusterLogin();
      } catch (rejection) {
        setFailure(messageOf(rejection));
        // A secured node rejects requests without a login, so there is nothing to repeat.
        if (!lockedKeyspaces.value.has("")) return void setTimeout(connect, RETRY_MS);
      }
      setConnected(true);
    };
    void connect();
  }, []);
  if (!isConnected) {
    const why = failure === undefined ? "" : ` The last attempt failed: ${failure}`;
    return <p class="waiting">Connecting…{why}</p>;
  }
  return isLocked && logins.value.length === 0 ? (
    <main>
      <LoginForm keyspace="" />
    </main>
  ) : (
    <Frame isLocked={isLocked} />
  );
}

/** While `default` is locked, the user sees only the data of the keyspaces with a login. */
function Frame({ isLocked }: { readonly isLocked: boolean }) {
  const page = useCurrentPage();
  useEffect(() => {
    if (isLocked) return undefined;
    const poller = new ClusterPoller();
    poller.start();
    return () => poller.stop();
  }, [isLocked]);
  useEffect(() => {
    document.title = `${page.title} · Holdfast`;
  }, [page]);
  const reports = cluster.value.nodes.flatMap(({ report }) => report ?? []);
  const shown = PAGES.filter(({ isShown }) => isShown === undefined || reports.some(isShown));
  const login = loginFor(chosenKeyspace()) ?? logins.value[0];
  const keyspaceFor = (path: string): string =>
    isLocked ? (login?.keyspace ?? "") : path === page.path ? "" : chosenKeyspace();
  const linkToPage = (path: string): string =>
    linkTo(path, { keyspace: isOfKeyspace(path) ? keyspaceFor(path) : "" });
  return (
    <>
      <header class="top">
        <a class="brand" href="#/overview">
          <Logo />
          Holdfast
        </a>
        <nav aria-label="Pages">
          {shown.map(({ path, title }) => (
            <a
              key={path}
              href={linkToPage(path)}
              aria-current={path === page.path ? "page" : undefined}
            >
              {title}
            </a>
          ))}
        </nav>
        {login && (
          <button type="button" class="quiet" onClick={logOut}>
            Log out {login.name}
            {login.keyspace !== "" && ` (${login.keyspace})`}
          </button>
        )}
      </header>
      <main>
        {isLocked && !isOfKeyspace(page.path) ? <LoginForm keyspace="" /> : <page.Content />}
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
