export const FORBIDDEN = 403;
export const NOT_FOUND = 404;
/** A timeout, an overload and a cancelled call: the same request may succeed the next time. */
const TEMPORARY: readonly number[] = [408, 429, 499];

/** A node rejected a request, or could not be reached. */
export class RequestFailure extends Error {
  /** The HTTP status; `undefined` if no complete response arrived. */
  readonly status: number | undefined;
  /** Whether the node has rejected the token, or a request without one. */
  readonly needsLogin: boolean;

  constructor(message: string, status?: number, needsLogin = false) {
    super(message);
    this.status = status;
    this.needsLogin = needsLogin;
  }

  /** Whether the request certainly had no effect, and repeating it would not help. */
  get isRejection(): boolean {
    const { status = 0 } = this;
    return status >= 400 && status < 500 && !TEMPORARY.includes(status);
  }
}
