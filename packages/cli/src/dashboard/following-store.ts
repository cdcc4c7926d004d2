import { setTimeout as delay } from 'node:timers/promises';
import {
  type ClaimRequest,
  type JobStore,
  type LeasedJob,
  StoreClosedError,
  StoreFailedError,
  type StoreHealth,
} from '@holdfast/contract';
import { failureOf, healthOf } from '../source/application-store.js';

/** The ways to use a log directory. At least one is open at any time. */
export interface DirectoryStores {
  /** A shared store that the dashboard opened because the directory was not in use. */
  owned?: JobStore | undefined;
  /** A connection to the application. It follows takeovers and restarts, and never owns the log. */
  connected?: JobStore | undefined;
  /** A read-only view, which is open only while neither of the others is usable. */
  view?: JobStore | undefined;
}

export interface FollowOptions {
  readonly initial: DirectoryStores;
  /** Why the application did not respond when `initial` was opened. */
  readonly failure?: string | undefined;
  /** Resolves to `undefined` if no process shares the directory. */
  connect(): Promise<JobStore | undefined>;
  /** @param failure why the connection is unusable */
  openView(failure: string | undefined): Promise<JobStore>;
  /** Whether an application is running. If so, an unusable connection means that the store has failed. */
  isShared(): boolean;
  onConnected(): void;
  /** Receives a failure to switch stores. The switch is tried again at the next check. */
  onError(error: unknown): void;
}

interface Subscription {
  readonly namespace: string;
  readonly listener: () => void;
  /** Removes the listener from the store that it is attached to. */
  detach: () => void;
}

const CHECK_MS = 500;

/**
 * A store that follows the application as it starts and stops. It gives up the log as soon as an application joins,
 * and never opens it again, so it cannot block a restart. Its capabilities and optional methods change accordingly.
 */
export function followApplication(options: FollowOptions): JobStore {
  const follower = new Follower(options);
  const overrides = {
    claim: (request: ClaimRequest) => follower.claim(request),
    close: () => follower.close(),
    health: () => follower.health(),
    onEntriesChanged: (namespace: string, listener: () => void) => follower.onEntriesChanged(namespace, listener),
    // A listener would stay attached to one of the stores only.
    onHealthChange: undefined,
    onWarning: undefined,
  };
  return new Proxy({} as JobStore, {
    get(_, name) {
      if (Object.hasOwn(overrides, name)) return Reflect.get(overrides, name);
      const { current } = follower;
      const member: unknown = Reflect.get(current, name);
      if (typeof member !== 'function') return member;
      return (...args: unknown[]) => {
        const result: unknown = member.apply(current, args);
        return result instanceof Promise ? follower.untilUnavailable(result) : result;
      };
    },
  });
}

class Follower {
  readonly #options: FollowOptions;
  readonly #stores: DirectoryStores;
  readonly #subscriptions = new Set<Subscription>();
  readonly #pending = new Set<(error: Error) => void>();
  readonly #closing = new AbortController();
  readonly #following: Promise<void>;
  /** Present while an application is running, but does not respond. */
  #failure: string | undefined;

  constructor(options: FollowOptions) {
    this.#options = options;
    this.#stores = { ...options.initial };
    this.#failure = options.failure;
    this.#following = this.#follow();
  }

  get current(): JobStore {
    const { owned, view, connected } = this.#stores;
    return (owned ?? view ?? connected)!;
  }

  health(): StoreHealth {
    return healthOf(this.current, this.#stores.view && this.#failure);
  }

  /** Rejects the call if the application becomes unavailable, because a frozen one would never complete it. */
  untilUnavailable(call: Promise<unknown>): Promise<unknown> {
    return new Promise((resolve, reject) => {
      this.#pending.add(reject);
      void call.then(resolve, reject).finally(() => this.#pending.delete(reject));
    });
  }

  /** Keeps the worker of bulk operations idle while the store is read-only, and running when the store is replaced. */
  async claim(request: ClaimRequest): Promise<LeasedJob[]> {
    const store = this.current;
    if (store === this.#stores.view) return delay(Math.min(CHECK_MS, request.waitMs ?? 0), []);
    try {
      return await store.claim(request);
    } catch (error) {
      if (error instanceof StoreClosedError && store !== this.current) return [];
      throw error;
    }
  }

  /** The listener moves along when the store is replaced. */
  onEntriesChanged(namespace: string, listener: () => void): () => void {
    const subscription = { namespace, listener, detach: this.current.onEntriesChanged(namespace, listener) };
    this.#subscriptions.add(subscription);
    return () => {
      if (this.#subscriptions.delete(subscription)) subscription.detach();
    };
  }

  async close(): Promise<void> {
    this.#closing.abort();
    await this.#following;
    await Promise.all(Object.values(this.#stores).map((store) => store?.close()));
  }

  async #follow(): Promise<void> {
    const { signal } = this.#closing;
    while (await delay(CHECK_MS, true, { signal }).catch(() => false)) {
      await this.#check().catch(this.#options.onError);
    }
  }

  async #check(): Promise<void> {
    const stores = this.#stores;
    if (stores.owned !== undefined && !(await hasApplication(stores.owned))) return;
    stores.connected ??= await this.#connect();
    const { status, detail } = stores.connected?.health() ?? {};
    this.#failure = status === 'failed' && this.#options.isShared() ? detail : undefined;
    if (status === 'failed') await this.#useView(detail);
    else if (status !== undefined && status !== 'opening') await this.#useConnection();
  }

  async #connect(): Promise<JobStore | undefined> {
    try {
      return await this.#options.connect();
    } catch (error) {
      this.#failure = failureOf(error);
      throw error;
    }
  }

  async #useView(failure: string | undefined): Promise<void> {
    if (this.#stores.view !== undefined) return;
    this.#stores.view = await this.#options.openView(failure);
    for (const reject of this.#pending)
      reject(new StoreFailedError('unknown', failure ?? 'The application has stopped.'));
    this.#moveSubscriptions();
  }

  async #useConnection(): Promise<void> {
    const { owned, view } = this.#stores;
    if (owned === undefined && view === undefined) return;
    this.#stores.owned = undefined;
    this.#stores.view = undefined;
    this.#moveSubscriptions();
    await Promise.all([owned?.close(), view?.close()]);
    this.#options.onConnected();
  }

  /** Also calls the listeners, because the new store may have entries that the previous one had not seen. */
  #moveSubscriptions(): void {
    for (const subscription of [...this.#subscriptions]) {
      const { namespace, listener, detach } = subscription;
      detach();
      subscription.detach = this.current.onEntriesChanged(namespace, listener);
      listener();
    }
  }
}

/** Whether a process other than the dashboard could own the log. */
async function hasApplication(owned: JobStore): Promise<boolean> {
  const { sharing } = await owned.storage();
  return (sharing?.processes ?? []).filter(({ role }) => role !== 'tool').length > 1;
}
