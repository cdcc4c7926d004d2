import { type Enqueued, RequestMismatchError, type Retention } from '@holdfast/contract';
import { requestIdBoundsOf } from '@holdfast/contract/internal';
import { type DriverErrors, failBeforeWrite, isStatementError } from '../connection/call-failure.js';
import type { QueueRegistry } from '../queue-registry.js';
import type { EnqueuedRow, NewGroup } from '../rows/enqueue-rows.js';
import type { JobIds } from '../rows/job-ids.js';
import type { NameKind, Queries, SqlDatabase } from '../statements.js';
import {
  type CallOutcome,
  type EnqueueCall,
  type EnqueueRequest,
  enqueueCall,
  namesOf,
  requestName,
  sizeOf,
} from './enqueue-call.js';
import { GroupCommit } from './group-commit.js';
import { GroupWriter, type OnLocked, type WrittenGroup } from './group-writer.js';
import type { HeldKeys } from './held-keys.js';
import { createdJob, JobWriter, type Stored } from './job-writer.js';
import type { CheckedJob } from './new-jobs.js';

export interface EnqueuerOptions {
  readonly database: SqlDatabase;
  readonly errors: Pick<DriverErrors, 'isRefusal'>;
  readonly queues: QueueRegistry;
  readonly jobIds: JobIds;
  readonly heldKeys: HeldKeys;
  readonly connectionsMax: number;
  readonly callTimeoutMs: number;
  readonly retention: { readonly cached: Retention };
  /** Like `SqlDatabase.enqueueIfNew`, and serves or wakes a claim in the same round trip. `undefined` if it cannot. */
  readonly handOver?: (group: NewGroup) => Promise<readonly EnqueuedRow[]> | undefined;
  /** Called after each of the store's own commits. */
  readonly committed: (starts: readonly EnqueuedRow[]) => void;
}

/** Calls that wait for a lock may occupy this many connections, and at most half of the pool. */
const LOCK_WAITS_MAX = 2;

/** A larger group gains little from saving round trips, and would be costly to send twice. */
const NEW_GROUP_JOBS_MAX = 200;

/** Stores jobs, either by group commit or inside the application's transaction. */
export class Enqueuer {
  readonly #options: EnqueuerOptions;
  readonly #groups: GroupCommit<EnqueueCall, Enqueued[]>;

  constructor(options: EnqueuerOptions) {
    const { errors, connectionsMax, callTimeoutMs } = options;
    this.#options = options;
    this.#groups = new GroupCommit({
      sizeOf,
      write: (calls, mode) => (mode === 'check' ? this.#commitUnlessHeld(calls) : this.#commit(calls, mode)),
      hasSharedLocks: options.database.heldNames !== undefined,
      isStatementError: (error) => isStatementError(error, errors),
      lockWaitsMax: Math.min(LOCK_WAITS_MAX, Math.floor(connectionsMax / 2)),
      callTimeoutMs,
    });
  }

  get #requestKeptMs(): number {
    return requestIdBoundsOf(this.#options.retention.cached).ageMs;
  }

  /** Queues are created before the call joins a group, because that can wait for an application's transaction. */
  enqueue(jobs: readonly CheckedJob[], request: EnqueueRequest | undefined): Promise<Enqueued[]> {
    if (jobs.length === 0) return Promise.resolve([]);
    const { database, queues } = this.#options;
    const join = (queueIds: ReadonlyMap<string, number>) => this.#groups.enqueue(enqueueCall(jobs, queueIds, request));
    const lookUpAndJoin = () => {
      const names = jobs.map(({ queue }) => queue);
      return queues.idsOf(names, () => this.#checkRequest(database, request)).then(join, failBeforeWrite);
    };
    const { cached } = queues;
    if (!jobs.every(({ queue }) => cached.has(queue))) return lookUpAndJoin();
    return join(cached).catch((error) => (queues.forgetIfLost(error) ? lookUpAndJoin() : Promise.reject(error)));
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
    const check = () => this.#checkRequest(queries, request);
    const call = enqueueCall(jobs, await this.#options.queues.idsIn(queries, session, names, check), request);
    const store = (group: NewGroup) => queries.tryEnqueue?.(group);
    const { outcomes, starts } = await writeIfNew(store, this.#options.jobIds, [call], this.#requestKeptMs)
      .then((written) => written ?? this.#writer(queries, 'caller', 'wait').write([call]))
      .catch((error: unknown) => {
        this.#options.queues.forgetIfLost(error);
        throw error;
      });
    const [results] = outcomes;
    // A call that waits for its locks is never deferred, so anything else is an error.
    if (!Array.isArray(results)) throw results;
    return { results, starts };
  }

  /**
   * Rejects a reused request id early, so that the call leaves no new queue behind. It takes no lock, so `GroupWriter`
   * still decides between calls that overlap.
   */
  async #checkRequest(queries: Queries, request: EnqueueRequest | undefined): Promise<void> {
    if (request === undefined) return;
    const [known] = await queries.run('findRequests', [[request.id], this.#requestKeptMs]);
    if (known !== undefined && known.fingerprint !== request.fingerprint) throw new RequestMismatchError(request.id);
  }

  /** Calls without request ids and dedupe keys need one statement, and therefore no transaction. */
  async #commit(calls: readonly EnqueueCall[], onLocked: OnLocked): Promise<CallOutcome[]> {
    const { database, jobIds, handOver, committed } = this.#options;
    const write = (queries: Queries) => this.#writer(queries, 'store', onLocked).write(calls);
    const isPlain = calls.every(({ request, keys }) => request === undefined && keys.size === 0);
    const store = (group: NewGroup) => handOver?.(group) ?? (isPlain ? undefined : database.enqueueIfNew?.(group));
    const written = await writeIfNew(store, jobIds, calls, this.#requestKeptMs);
    const { outcomes, starts } = written ?? (await (isPlain ? write(database) : database.transaction(write)));
    committed(starts);
    return outcomes;
  }

  /** A call is also deferred if it shares a name with an earlier one that is. */
  async #commitUnlessHeld(calls: readonly EnqueueCall[]): Promise<CallOutcome[]> {
    const heldAmong = (kind: NameKind, names: readonly string[]) =>
      names.length === 0 ? [] : this.#options.database.heldNames!(kind, names).catch(failBeforeWrite);
    const ids = await heldAmong(
      'request',
      calls.flatMap(({ request }) => request?.id ?? []),
    );
    const keys = await heldAmong(
      'key',
      calls.flatMap((call) => [...call.keys.keys()]),
    );
    const unavailable = new Set([...ids.map(requestName), ...keys]);
    const free = calls.filter((call) => {
      const names = namesOf(call);
      if (!names.some((name) => unavailable.has(name))) return true;
      for (const name of names) unavailable.add(name);
      return false;
    });
    const outcomes = free.length === 0 ? [] : await this.#commit(free, 'wait');
    return calls.map((call) => outcomes[free.indexOf(call)] ?? 'deferred');
  }

  #writer(queries: Queries, owner: 'store' | 'caller', onLocked: OnLocked): GroupWriter {
    const jobs = new JobWriter(queries, owner, this.#options.jobIds, this.#options.heldKeys);
    return new GroupWriter({ queries, jobs, onLocked, requestKeptMs: this.#requestKeptMs });
  }
}

/**
 * Stores a group with a shortcut, on the assumption that all of its request ids and dedupe keys are new.
 * @returns `undefined` if it stored nothing, and `GroupWriter` has to decide
 */
async function writeIfNew(
  store: (group: NewGroup) => Promise<readonly EnqueuedRow[]> | undefined,
  jobIds: JobIds,
  calls: readonly EnqueueCall[],
  requestKeptMs: number,
): Promise<WrittenGroup | undefined> {
  if (calls.reduce((sum, { jobs }) => sum + jobs.length, 0) > NEW_GROUP_JOBS_MAX) return undefined;
  const jobs = calls.flatMap((call) => call.jobs.map(({ row }) => row));
  let end = 0;
  const requests = calls.flatMap(({ request, jobs: { length } }) => {
    end += length;
    return request === undefined ? [] : { ...request, jobs: length, first: end - length };
  });
  const keyNames = [...new Set(calls.flatMap(({ keys }) => [...keys.keys()]))];
  const repeatsKey = keyNames.length < jobs.filter(({ dedupe_key }) => dedupe_key !== null).length;
  if (repeatsKey || new Set(requests.map(({ id }) => id)).size < requests.length) return undefined;
  const starts = await store({ jobs, keyNames, requests, requestKeptMs, idPrefix: jobIds.prefix });
  if (starts === undefined || starts.length === 0) return undefined;
  const results = starts.map((row) => createdJob(row, jobIds));
  return { outcomes: calls.map((call) => results.splice(0, call.jobs.length)), starts };
}
