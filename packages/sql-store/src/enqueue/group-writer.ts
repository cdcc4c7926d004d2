import { type Enqueued, RequestMismatchError } from '@holdfast/contract';
import { runDeferred, together } from '../connection/pipeline.js';
import type { EnqueuedRow, KeyRow } from '../rows/enqueue-rows.js';
import type { NameKind, Queries } from '../statements.js';
import type { DedupePlan } from './dedupe-plan.js';
import { type CallOutcome, type EnqueueCall, type EnqueueRequest, namesOf, requestName } from './enqueue-call.js';
import type { JobWriter } from './job-writer.js';

/** What to do about a request id or dedupe key that another transaction has locked: wait, or defer the call. */
export type OnLocked = 'wait' | 'defer';

export interface GroupWriterOptions {
  /** Must run in a transaction if any call has a request id or a dedupe key. */
  readonly queries: Queries;
  readonly jobs: JobWriter;
  readonly onLocked: OnLocked;
  readonly requestKeptMs: number;
}

export interface WrittenGroup {
  /** One for each call, in input order. */
  readonly outcomes: CallOutcome[];
  readonly starts: readonly EnqueuedRow[];
}

interface KnownRequest {
  readonly fingerprint: string;
  readonly answer: string;
}

/**
 * Writes one group of calls, with the results that they would get one after another. The number of statements does not
 * depend on the number of calls, apart from one for each replaced job.
 */
export class GroupWriter {
  readonly #options: GroupWriterOptions;
  /** The names (see `namesOf`) that another transaction has locked, or that a deferred call needs first. */
  readonly #unavailable = new Set<string>();
  /** The recorded requests by id, including those of this group once it is written. */
  readonly #requests = new Map<string, KnownRequest>();

  constructor(options: GroupWriterOptions) {
    this.#options = options;
  }

  async write(calls: readonly EnqueueCall[]): Promise<WrittenGroup> {
    await this.#readRequests(calls);
    const candidates = calls.filter(({ request }) => request === undefined || !this.#requests.has(request.id));
    const plan = await this.#readKeys(candidates);
    const storing = this.#callsToStore(candidates);
    const jobs = storing.flatMap((call) => call.jobs);
    const { results, starts } = await this.#options.jobs.write(jobs, [...keysOf(storing).values()], plan);
    const stored = new Map<EnqueueCall, Enqueued[]>();
    let from = 0;
    for (const call of storing) {
      stored.set(call, results.slice(from, from + call.jobs.length));
      from += call.jobs.length;
    }
    await this.#keepRequests(stored);
    return { outcomes: calls.map((call) => stored.get(call) ?? this.#repeated(call.request)), starts };
  }

  async #readRequests(calls: readonly EnqueueCall[]): Promise<void> {
    const { queries, requestKeptMs } = this.#options;
    const ids = [...new Set(calls.flatMap(({ request }) => request?.id ?? []))];
    if (ids.length === 0) return;
    const [locked, rows] = await together(
      queries,
      () => this.#lock('request', ids),
      () => queries.run('findRequests', [ids, requestKeptMs]),
    );
    for (const id of locked) this.#unavailable.add(requestName(id));
    // A recorded request does not change until it expires, so it is valid even without its lock.
    for (const row of rows) this.#requests.set(row.id, row);
  }

  async #readKeys(calls: readonly EnqueueCall[]): Promise<DedupePlan | undefined> {
    const { queries, jobs: writer } = this.#options;
    const keys = keysOf(calls);
    if (keys.size === 0) return undefined;
    const jobs = calls.flatMap((call) => call.jobs);
    const [locked, plan] = await together(
      queries,
      () => this.#lock('key', [...keys.keys()]),
      () => writer.readKeys(jobs, [...keys.values()]),
    );
    for (const name of locked) this.#unavailable.add(name);
    return plan;
  }

  /** @returns the names that could not be locked */
  async #lock(kind: NameKind, names: readonly string[]): Promise<string[]> {
    const { queries, onLocked } = this.#options;
    if (onLocked === 'wait') return queries.run('lockNames', [kind, names]).then(() => []);
    return (await queries.run('tryLockNames', [kind, names])).map(({ index }) => names[index]!);
  }

  /** Omits the calls that are deferred, and those that repeat the request id of an earlier call in the group. */
  #callsToStore(candidates: readonly EnqueueCall[]): EnqueueCall[] {
    const ids = new Set<string>();
    return candidates.filter((call) => {
      const id = call.request?.id;
      if (id !== undefined && ids.has(id)) return false;
      const names = this.#unavailable.size === 0 ? [] : namesOf(call);
      if (names.some((name) => this.#unavailable.has(name))) {
        for (const name of names) this.#unavailable.add(name);
        return false;
      }
      if (id !== undefined) ids.add(id);
      return true;
    });
  }

  async #keepRequests(stored: ReadonlyMap<EnqueueCall, readonly Enqueued[]>): Promise<void> {
    const rows = [];
    for (const [{ request }, results] of stored) {
      if (request === undefined) continue;
      const { id, fingerprint } = request;
      const row = { id, fingerprint, jobs: results.length, answer: JSON.stringify(results) };
      this.#requests.set(id, row);
      rows.push(row);
    }
    if (rows.length > 0) await runDeferred(this.#options.queries, 'keepRequests', [rows]);
  }

  /** The outcome of a call that stored nothing. */
  #repeated(request: EnqueueRequest | undefined): CallOutcome {
    const known = request && this.#requests.get(request.id);
    if (request === undefined || known === undefined) return 'deferred';
    if (known.fingerprint !== request.fingerprint) return new RequestMismatchError(request.id);
    return JSON.parse(known.answer) as Enqueued[];
  }
}

function keysOf(calls: readonly EnqueueCall[]): ReadonlyMap<string, KeyRow> {
  const all = new Map<string, KeyRow>();
  for (const { keys } of calls) for (const [name, key] of keys) all.set(name, key);
  return all;
}
