import type {
  Metadata,
  MethodDefinition,
  ServiceDefinition,
  sendUnaryData,
  UntypedHandleCall,
  UntypedServiceImplementation,
} from "@grpc/grpc-js";
import { type CallConnection, type CallStatus, unexpectedStatus } from "./calls.ts";

/**
 * The part of a call that an {@link Authorization} sees. The authorization may set `identity` for
 * the handler.
 */
export interface AuthorizedCall {
  readonly metadata: Metadata;
  readonly connection: CallConnection;
  identity: unknown;
}

/**
 * Decides whether a call may run. `path` is the full path of its method. Returns `undefined` to
 * allow the call, or the status that rejects it; a promise only if the decision has to wait.
 */
export type Authorization = (
  path: string,
  call: AuthorizedCall,
) => CallStatus | undefined | Promise<CallStatus | undefined>;

/** Permits all calls. */
export const ALLOW_ALL: Authorization = () => undefined;

/** Tells the server which connections are anonymous, and so have a small budget. */
export interface Logins {
  readonly isRequired: () => boolean;
  /** Whether everybody may call a method. The server accepts only small requests for it. */
  isPublic(path: string): boolean;
  /**
   * Logs the call's connection in if the call has valid credentials. The server calls this before
   * it reads the request. Returns a promise, which never rejects, if the check takes time.
   */
  recognize(call: AuthorizedCall): Promise<void> | undefined;
}

const NO_LOG_INS: Logins = {
  isRequired: () => false,
  isPublic: () => false,
  recognize: () => undefined,
};

/** A method and its handler; `undefined` for a method that is not implemented. */
export interface ServedMethod {
  readonly definition: MethodDefinition<object, object>;
  readonly handler: UntypedHandleCall | undefined;
  /** See {@link Logins.isPublic}. */
  readonly isPublic: boolean;
}

/**
 * Returns the handler that serves a method instead of the given one, which also checks the
 * authorization.
 */
export type HandlerWrapper = (
  definition: MethodDefinition<object, object>,
  handler: UntypedHandleCall,
) => UntypedHandleCall;

/** The methods that clients may call. All calls are authorized here. */
export class ServedMethods {
  readonly authorize: Authorization;
  readonly logins: Logins;
  readonly #wrap: HandlerWrapper;
  readonly #methods = new Map<string, ServedMethod>();

  constructor(
    authorize: Authorization = ALLOW_ALL,
    wrap: HandlerWrapper = (_definition, handler) => handler,
    logins: Logins = NO_LOG_INS,
  ) {
    this.logins = logins;
    this.authorize = authorize;
    this.#wrap = wrap;
  }

  /**
   * Adds a service, like grpc-js's `Server.addService`. Clients get UNIMPLEMENTED for methods
   * without a handler.
   */
  addService(service: ServiceDefinition, handlers: UntypedServiceImplementation): void {
    for (const [name, definition] of Object.entries(service)) {
      const handler = handlers[name] ?? handlers[definition.originalName ?? name];
      this.#methods.set(definition.path, {
        definition,
        isPublic: this.logins.isPublic(definition.path),
        handler:
          handler === undefined
            ? undefined
            : this.#wrap(definition, this.#authorized(definition, handler)),
      });
    }
  }

  /** Finds a method by its full path, such as `/etcdserverpb.KV/Range`. */
  get(path: string): ServedMethod | undefined {
    return this.#methods.get(path);
  }

  /**
   * Returns a copy with other methods. Their handlers must authorize the calls, or pass them on to
   * the original handlers.
   */
  map(
    replace: (method: ServedMethod) => ServedMethod,
    logins?: Logins,
    authorize?: Authorization,
  ): ServedMethods {
    const copy = new ServedMethods(authorize ?? this.authorize, this.#wrap, logins);
    for (const [path, method] of this.#methods) {
      copy.#methods.set(path, method.handler === undefined ? method : replace(method));
    }
    return copy;
  }

  #authorized(
    { path, responseStream }: MethodDefinition<object, object>,
    handler: UntypedHandleCall,
  ): UntypedHandleCall {
    const { authorize } = this;
    const serve = handler as unknown as (call: AnyCall, callback: sendUnaryData<unknown>) => void;
    return ((call: AnyCall, callback: sendUnaryData<unknown>) => {
      const proceed = (rejected: CallStatus | undefined): void => {
        if (rejected === undefined) serve(call, callback);
        else if (responseStream) call.emit("error", rejected);
        else callback(rejected);
      };
      const rejected = authorize(path, call);
      if (!(rejected instanceof Promise)) return proceed(rejected);
      rejected
        .then((decided) => {
          if (!call.cancelled) proceed(decided);
        })
        .catch((failure) => proceed(unexpectedStatus(failure)));
    }) as unknown as UntypedHandleCall;
  }
}

interface AnyCall extends AuthorizedCall {
  readonly cancelled: boolean;
  emit(event: "error", status: CallStatus): void;
}
