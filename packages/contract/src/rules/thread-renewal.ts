/**
 * How a thread renews the leases of a store while the application's event loop is blocked. The thread imports `path`,
 * and passes a structured clone of `data` to the `renewLeases` that the module exports.
 */
export interface RenewalModule {
  readonly path: string;
  /** The URL to which `path` is relative. Default: that of the thread's entry point. */
  readonly base?: string;
  readonly data: unknown;
}

/** `problem` is a sentence that says why no thread can renew the leases, and what would allow it. */
export type ThreadRenewal = RenewalModule | { readonly problem: string };

/** The leases of one worker. */
export interface HeldLeases {
  readonly worker: string;
  readonly leaseMs: number;
  /** The results of `parseToken`. */
  readonly tokens: readonly number[];
  /** The worker's leases up to this age count too, because it may not have read the result of their claim. */
  readonly claimedWithinMs: number;
}

/**
 * Makes each lease last at least `leaseMs` from now. It must not wait for a lock, which the blocked thread may hold.
 * @param timeoutMs the limit for connecting, and for each statement
 */
export type RenewLeases<Data> = (data: Data, held: readonly HeldLeases[], timeoutMs: number) => Promise<void>;

/** Returns `undefined` if the store needs no thread now, or is not one of Holdfast's. */
export function threadRenewalOf(store: object): ThreadRenewal | undefined {
  return (store as { threadRenewal?(): ThreadRenewal | undefined }).threadRenewal?.();
}
