import type { Revision } from "@holdfast/base";
import type { PermissionType } from "@holdfast/protocol/commands";
import { ensure } from "../violation.ts";

/** A permission that a request needs. */
export interface RequiredPermission {
  readonly key: string;
  readonly type: "read" | "write";
}

/** What a user may do with a key. Each change creates a new object. */
interface Right {
  readonly type: PermissionType | "none" | "changing";
  /** The store's revision when a node confirmed the change. */
  readonly revision: Revision;
}

const NO_RIGHT: Right = { type: "none", revision: 0 };

/** A naive model of the permissions of all users (I30). */
export class PermissionChecker {
  readonly #rights = new Map<string, Right>();

  /** Call this before a change is requested. */
  changing(user: string, key: string): void {
    this.#rights.set(`${user} ${key}`, { type: "changing", revision: 0 });
  }

  changed(user: string, key: string, right: Right): void {
    this.#rights.set(`${user} ${key}`, right);
  }

  /**
   * Call this before a request.
   *
   * @returns checks whether the response was right. If a permission has changed meanwhile, both
   * responses are.
   */
  begin(user: string, needs: readonly RequiredPermission[]): (isPermitted: boolean) => void {
    const rightsNow = (): readonly Right[] => needs.map(({ key }) => this.#rightOf(user, key));
    const rights = rightsNow();
    return (isPermitted) => {
      const hasChanged = rightsNow().some((right, at) => right !== rights[at]);
      if (hasChanged || rights.some(({ type }) => type === "changing")) return;
      const expected = rights.every((right, at) => includes(right, needs[at]?.type));
      ensure(isPermitted === expected, "I30", () => {
        const what = needs.map(({ type, key }, at) => `${type} ${key} (${rights[at]?.type})`);
        return `${user} was ${isPermitted ? "permitted" : "rejected"} to ${what.join(", ")}`;
      });
    };
  }

  /**
   * Checks an event of a watch. A node that is behind may still send events from before the user
   * lost the permission.
   */
  received(user: string, key: string, revision: Revision): void {
    const right = this.#rightOf(user, key);
    const isLate = right.type !== "changing" && !includes(right, "read");
    ensure(!isLate || revision <= right.revision, "I30", () => {
      return `${user} received ${key} at revision ${revision}, but lost the permission at ${right.revision}`;
    });
  }

  #rightOf(user: string, key: string): Right {
    return this.#rights.get(`${user} ${key}`) ?? NO_RIGHT;
  }
}

function includes({ type }: Right, needed: RequiredPermission["type"] | undefined): boolean {
  return type === needed || type === "readwrite";
}
