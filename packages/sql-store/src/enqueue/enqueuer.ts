import { type Enqueued, RequestMismatchError } from '@holdfast/contract';
import { STORE_LIMITS as LIMITS } from '@holdfast/contract/rules';
import type { QueueRegistry } from '../queue-registry.js';
import type { JobIds } from '../rows/job-ids.js';
import type { EnqueuedRow, Queries, SqlDatabase } from '../statements.js';
import { DedupePlan, keyName } from './dedupe-plan.js';
import { type CheckedJob, jobRow, jobRows } from './new-jobs.js';

export interface Stored {
  readonly results: Enqueued[];
  /** The jobs that were stored or locked, with their queue and the time until they can start. */
  readonly starts: readonly EnqueuedRow[];
}

export interface EnqueueRequest {
  readonly id: string;
  readonly fingerprint: string;
}

interface OpenTransaction {
  readonly queries: Queries;
  readonly owner: 'store' | 'caller';
}

/** A job can be claimed just before it is replaced. The plan is then rebuilt, up to this many times. */
const PLANS_MAX = 50;

/** Stores jobs in one statement, or in a transaction if dedupe keys or a request id must be checked first. */
export class Enqueuer {
  readonly #database: SqlDatabase;
  readonly #queues: QueueRegistry;
  readonly #jobIds: JobIds;

  constructor(database: SqlDatabase, queues: QueueRegistry, jobIds: JobIds) {
    this.#database = database;
    this.#queues = queues;
    this.#jobIds = jobIds;
  }

  async enqueue(jobs: readonly CheckedJob[], request: EnqueueRequest | undefined): Promise<Stored> {
    if (jobs.length === 0) return { results: [], starts: [] };
    const queueIds = await this.#queues.idsOf(jobs.map(({ queue }) => queue));
    const keyed = jobs.some(({ dedupe }) => dedupe !== undefined);
    if (!keyed && request === undefined) return this.#plain(this.#database, jobs, queueIds);
    return this.#database.transaction((queries) => this.#within({ queries, owner: 'store' }, jobs, queueIds, request));
  }

  /**
   * Enqueues inside the application's transaction.
   * @param session the store's session connection, if it has one
   */
  async enqueueIn(
    queries: Queries,
    session: Queries | undefined,
    jobs: readonly CheckedJob[],
    request: EnqueueRequest | undefined,
  ): Promise<Stored> {
    if (jobs.length === 0) return { results: [], starts: [] };
    const names = jobs.map(({ queue }) => queue);
    const queueIds = await this.#queues.idsIn(queries, session, names);
    return this.#within({ queries, owner: 'caller' }, jobs, queueIds, request);
  }

  async #within(
    open: OpenTransaction,
    jobs: readonly CheckedJob[],
    queueIds: ReadonlyMap<string, number>,
    request: EnqueueRequest | undefined,
  ): Promise<Stored> {
    const { queries } = open;
    const store = () =>
      jobs.some(({ dedupe }) => dedupe !== undefined)
        ? this.#keyed(open, jobs, queueIds)
        : this.#plain(queries, jobs, queueIds);
    return request === undefined ? store() : this.#once(queries, request, store);
  }

  async #plain(queries: Queries, jobs: readonly CheckedJob[], queueIds: ReadonlyMap<string, number>): Promise<Stored> {
    const rows = await queries.run('enqueue', [jobRows(jobs, queueIds)]);
    const results = rows.map(({ number, waits_ms }): Enqueued => {
      return { id: this.#jobIds.id(number), state: waits_ms > 0 ? 'scheduled' : 'ready', outcome: 'created' };
    });
    return { results, starts: rows };
  }

  async #keyed(
    open: OpenTransaction,
    jobs: readonly CheckedJob[],
    queueIds: ReadonlyMap<string, number>,
  ): Promise<Stored> {
    const { plan, taken } = await this.#lockedPlan(open, jobs, queueIds);
    const inserted =
      plan.inserts.length === 0 ? [] : await open.queries.run('enqueueKeyed', [jobRows(plan.inserts, queueIds)]);
    // Inserted jobs go last, because the commit check may look for the last job.
    const starts = [...taken, ...inserted];
    const numbers = inserted.map(({ number }) => number);
    const results = plan.results.map(({ number, insertIndex, state, outcome }): Enqueued => {
      return { id: this.#jobIds.id(number ?? numbers[insertIndex ?? 0] ?? 0), state, outcome };
    });
    return { results, starts };
  }

  /**
   * Builds a plan, then locks and replaces its waiting jobs. A round continues past a job that was claimed: if it
   * restarted at once, workers could take another job during every new plan.
   */
  async #lockedPlan(
    { queries, owner }: OpenTransaction,
    jobs: readonly CheckedJob[],
    queueIds: ReadonlyMap<string, number>,
  ) {
    const replaced = new Map<number, CheckedJob>();
    const taken: EnqueuedRow[] = [];
    for (let plans = 0; plans < PLANS_MAX; plans++) {
      const plan = await this.#plan(queries, jobs, queueIds);
      const replaces = [...plan.replaces].filter(([number, job]) => replaced.get(number) !== job);
      // Lock the waiting jobs that satisfy a `runOnceMore` request, so that they cannot start before the caller's
      // transaction commits and miss its data.
      const standIns = owner === 'caller' ? [...plan.standIns] : [];
      const wanted = taken.length + replaces.length + standIns.length;
      if (standIns.length > 0) taken.push(...(await queries.run('holdWaiting', [standIns])));
      for (const [number, job] of replaces) {
        const [row] = await queries.run('replace', [[jobRow(job, queueIds)], number]);
        if (row === undefined) continue;
        replaced.set(number, job);
        taken.push(row);
      }
      if (taken.length === wanted) return { plan, taken };
    }
    throw new Error(
      `Could not lock the jobs that hold these dedupe keys: they changed state ${PLANS_MAX} times in a row.`,
    );
  }

  async #plan(
    queries: Queries,
    jobs: readonly CheckedJob[],
    queueIds: ReadonlyMap<string, number>,
  ): Promise<DedupePlan> {
    const keyed = jobs.filter(({ dedupe }) => dedupe !== undefined);
    const all = keyed.map(({ queue, row }) => ({ queue_id: queueIds.get(queue) ?? 0, key: row.dedupe_key ?? '' }));
    const keys = new Map(all.map((key) => [keyName(key.queue_id, key.key), key]));
    await queries.run('lockNames', ['key', [...keys.keys()]]);
    const holders = await queries.run('keyHolders', [[...keys.values()]]);
    const windows = await queries.run('keyWindows', [[...keys.values()]]);
    const [now] = await queries.run('time', []);
    const plan = new DedupePlan(holders, windows, now?.at_ms ?? 0);
    for (const job of jobs) plan.add(job, queueIds.get(job.queue) ?? 0);
    return plan;
  }

  /**
   * Runs `store` once per request id. A repeated request gets the recorded results.
   * @throws RequestMismatchError if the id was used for different jobs
   */
  async #once(queries: Queries, { id, fingerprint }: EnqueueRequest, store: () => Promise<Stored>): Promise<Stored> {
    await queries.run('lockNames', ['request', [id]]);
    const [known] = await queries.run('findRequest', [id, LIMITS.requestKeptMs]);
    if (known !== undefined) {
      if (known.fingerprint !== fingerprint) throw new RequestMismatchError(id);
      return { results: JSON.parse(known.answer) as Enqueued[], starts: [] };
    }
    const stored = await store();
    const { length } = stored.results;
    await queries.run('keepRequest', [id, fingerprint, length, JSON.stringify(stored.results)]);
    return stored;
  }
}
