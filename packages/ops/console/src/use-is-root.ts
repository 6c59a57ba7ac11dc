import { loginFor } from "./logins.ts";
import { call } from "./requests.ts";
import { useSource } from "./use-source.ts";

/** How often the page asks for the roles of its user, in ms. */
const ROLES_MS = 10_000;

/** Whether the user is known to have the `root` role in `default`, or authentication is off. */
export function useIsRoot(): boolean {
  const name = loginFor("")?.name;
  // This needs no request, so it also works without a quorum.
  const isCertain = name === undefined || name === "root";
  const { value } = useSource<{ readonly roles?: readonly string[] }>(
    async (signal) => (isCertain ? {} : call("/v3/auth/user/get", { name }, { signal })),
    [name],
    { pauseMsAfter: () => ROLES_MS },
  );
  return isCertain || value?.roles?.includes("root") === true;
}
