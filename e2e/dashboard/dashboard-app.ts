import 'reflect-metadata';
import type { AdminRole, JobError, JobId, JobStore, LeasedJob, NewJob } from '@holdfast/contract';
import { type AlertOptions, HOLDFAST_STORE, HoldfastAdminModule, HoldfastModule, logStore } from '@holdfast/nestjs';
import { memoryStore, SeededRandom, VirtualClock } from '@holdfast/testing';
import type { INestApplication } from '@nestjs/common';
import { NestFactory } from '@nestjs/core';
import { ExpressAdapter } from '@nestjs/platform-express';
import { type StoreKind, temporaryStore } from './temporary-store.js';

const LEASE_MS = 60_000;

export interface DashboardAppOptions {
  /** Passed to `app.setGlobalPrefix()`. */
  readonly globalPrefix?: string;
  /** Omits `authorize`, which denies all access. */
  readonly closed?: boolean;
  /** Default: the log store. */
  readonly store?: StoreKind;
  readonly environmentLabel?: string;
  /** Adds two empty stores: `billing`, which the dashboard serves, and `payroll`, which it does not. */
  readonly namedStores?: boolean;
  /** An existing log to share, instead of a new store. */
  readonly directory?: string;
  /** The backup of `directory`. */
  readonly backup?: { to: string; intervalMs: number };
  readonly alerts?: AlertOptions;
  /** Default: any free port. */
  readonly port?: number;
  readonly history?: false;
}

/** The actor that `authorize` returns. */
export const OPERATOR = 'grace@example.org';

/**
 * A Nest application with its own store and the dashboard, run in the test process. It has no workers, so jobs change
 * state only when the test changes them.
 */
export class DashboardApp {
  /** The role that `authorize` returns. Tests may change it at any time. */
  role: AdminRole = 'admin';
  readonly store: JobStore;
  /** The dashboard's URL, with a trailing slash. */
  readonly url: string;
  readonly #app: INestApplication;
  readonly #removeStore: () => Promise<void>;

  private constructor(app: INestApplication, url: string, removeStore: () => Promise<void>) {
    this.#app = app;
    this.url = url;
    this.#removeStore = removeStore;
    this.store = app.get<JobStore>(HOLDFAST_STORE);
  }

  static async start(options: DashboardAppOptions = {}): Promise<DashboardApp> {
    const { globalPrefix, closed = false, store = 'log', environmentLabel = 'staging' } = options;
    const { directory, backup, alerts, history } = options;
    const { source, remove } =
      directory === undefined
        ? await temporaryStore(store)
        : { source: logStore({ directory, backup }), remove: async () => {} };
    const access: { role: () => AdminRole } = { role: () => 'viewer' };
    const admin = HoldfastAdminModule.forRoot({
      path: '/admin/queues',
      ...(closed ? {} : { authorize: () => ({ role: access.role(), actor: OPERATOR }) }),
      environment: { label: environmentLabel, tone: 'caution' },
      ...(options.namedStores && { connections: ['default', 'billing'] }),
      allowClone: true,
      // Longer than any test, so that an undo is never too late.
      undoWindowMs: 3_600_000,
    });
    const named = (options.namedStores ? ['billing', 'payroll'] : []).map((connection) =>
      HoldfastModule.forRoot({
        connection,
        store: { open: async () => memoryStore({ clock: new VirtualClock(), random: new SeededRandom(1) }) },
      }),
    );
    const root = {
      module: class DashboardAppModule {},
      imports: [
        HoldfastModule.forRoot({ store: source, ...(alerts && { alerts }), ...(history === false && { history }) }),
        ...named,
        admin,
      ],
    };
    const app = await NestFactory.create(root, new ExpressAdapter(), {
      logger: false,
      abortOnError: false,
      forceCloseConnections: true,
    });
    if (globalPrefix !== undefined) app.setGlobalPrefix(globalPrefix);
    await app.listen(options.port ?? 0, '127.0.0.1');
    const prefix = globalPrefix === undefined ? '' : `${globalPrefix}/`;
    const started = new DashboardApp(app, `${await app.getUrl()}/${prefix}admin/queues/`, remove);
    access.role = () => started.role;
    return started;
  }

  /** Enqueues the jobs in order, in batches that fit the store's limit. */
  async enqueue(queue: string, jobs: readonly Partial<NewJob>[]): Promise<JobId[]> {
    const { enqueueJobsMax } = this.store.capabilities;
    const ids: JobId[] = [];
    for (let from = 0; from < jobs.length; from += enqueueJobsMax) {
      const batch = jobs.slice(from, from + enqueueJobsMax);
      const stored = await this.store.enqueue(batch.map((job) => ({ name: 'send', payload: '{}', ...job, queue })));
      ids.push(...stored.map(({ id }) => id));
    }
    return ids;
  }

  /** Creates one dead job per error, in order. Each dies on its first attempt. */
  async createDeadJobs(queue: string, errors: readonly JobError[], job: Partial<NewJob> = {}): Promise<JobId[]> {
    const ids = await this.enqueue(
      queue,
      errors.map(() => job),
    );
    const leased = await this.lease(queue, errors.length);
    const errorOf = new Map(ids.map((id, index) => [id, errors[index]]));
    await this.store.fail(
      leased.map(({ id, token }) => ({
        id,
        token,
        // biome-ignore lint/suspicious/noThenProperty: `then` is a field of FailItem.
        then: 'dead',
        error: errorOf.get(id) ?? { class: '', message: '' },
      })),
    );
    return ids;
  }

  lease(queue: string, limit: number, worker = 'shop-a:4100', leaseMs = LEASE_MS): Promise<LeasedJob[]> {
    return this.store.claim({ queues: [queue], limit, leaseMs, worker });
  }

  async stop(): Promise<void> {
    await this.#app.close();
    await this.#removeStore();
  }
}
