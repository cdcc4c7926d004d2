import type { Enqueued } from '@holdfast/contract';
import { runDeferred, together } from '../connection/pipeline.js';
import { correctionText } from '../rows/correction-rows.js';
import type { EnqueuedRow, KeyRow } from '../rows/enqueue-rows.js';
import type { JobIds } from '../rows/job-ids.js';
import type { Queries } from '../statements.js';
import { DedupePlan, needsRules, needsTime } from './dedupe-plan.js';
import { confirmExpired, KEY_READS_MAX, keysKeepChanging } from './expired-holders.js';
import type { HeldKeys } from './held-keys.js';
import type { CheckedJob } from './new-jobs.js';

export interface Stored {
  /** One for each job, in input order. */
  readonly results: Enqueued[];
  /** The jobs that were stored or locked, with their queue and the time until they can start. */
  readonly starts: readonly EnqueuedRow[];
}

export function createdJob({ number, waits_ms }: EnqueuedRow, jobIds: JobIds): Enqueued {
  return { id: jobIds.id(number), state: waits_ms > 0 ? 'scheduled' : 'ready', outcome: 'created' };
}

/** Inserts, replaces or skips jobs, as their dedupe keys require. */
export class JobWriter {
  readonly #queries: Queries;
  readonly #owner: 'store' | 'caller';
  readonly #jobIds: JobIds;
  readonly #heldKeys: HeldKeys;

  /** @param owner who commits the transaction in which `queries` run */
  constructor(queries: Queries, owner: 'store' | 'caller', jobIds: JobIds, heldKeys: HeldKeys) {
    this.#queries = queries;
    this.#owner = owner;
    this.#jobIds = jobIds;
    this.#heldKeys = heldKeys;
  }

  /**
   * @param keys the distinct dedupe keys of the jobs, which the transaction must have locked
   * @param read a result of `readKeys` that covers the jobs
   */
  async write(jobs: readonly CheckedJob[], keys: readonly KeyRow[], read?: DedupePlan): Promise<Stored> {
    if (jobs.length === 0) return { results: [], starts: [] };
    return keys.length === 0 ? this.#plain(jobs) : this.#keyed(jobs, keys, read);
  }

  async #plain(jobs: readonly CheckedJob[]): Promise<Stored> {
    const rows = await this.#queries.run('enqueue', [jobs.map(({ row }) => row)]);
    return { results: rows.map((row) => createdJob(row, this.#jobIds)), starts: rows };
  }

  async #keyed(jobs: readonly CheckedJob[], keys: readonly KeyRow[], read?: DedupePlan): Promise<Stored> {
    const { plan, taken } = await this.#lockedPlan(jobs, keys, read);
    const inserted = plan.inserts.length === 0 ? [] : await this.#queries.run('enqueueKeyed', [plan.inserts]);
    const numbers = plan.results.map(({ number, insertIndex }) => number ?? inserted[insertIndex ?? 0]?.number ?? 0);
    const results = plan.results.map(({ state, outcome }, index): Enqueued => {
      return { id: this.#jobIds.id(numbers[index]!), state, outcome };
    });
    const toMove = jobsToMoveBack(jobs, plan, numbers);
    const [moving, positions] = plan.corrections.size === 0 ? [toMove] : await this.#correct(jobs, plan, toMove);
    const moved = moving.length === 0 ? [] : await this.#queries.run('moveToBack', [moving, positions]);
    // Even if a moved job is delayed, the next one of its group can start now.
    const unblocked = moved.map((row) => ({ ...row, waits_ms: 0 }));
    // Inserted jobs go last, because the commit check may look for the last job.
    return { results, starts: [...unblocked, ...taken, ...inserted] };
  }

  /**
   * Stores the corrections. Each keeps the position of its job, which must not move while it runs.
   * @returns the other jobs that move, and their positions
   */
  async #correct(
    jobs: readonly CheckedJob[],
    { corrections }: DedupePlan,
    toMove: readonly number[],
  ): Promise<[numbers: number[], positions: number[]]> {
    const drawn = toMove.length === 0 ? [] : await this.#queries.run('drawPositions', [toMove.length]);
    const positions = new Map(toMove.map((number, index) => [number, drawn[index]!.position]));
    const rows = Array.from(corrections, ([number, { index, token }]) => {
      const { row } = jobs[index]!;
      const correction = correctionText({ ...row, group_position: positions.get(number) });
      return { queue_id: row.queue_id, key: row.dedupe_key!, number, token, correction };
    });
    await runDeferred(this.#queries, 'addCorrections', [rows]);
    const others = toMove.filter((number) => !corrections.has(number));
    return [others, others.map((number) => positions.get(number)!)];
  }

  /**
   * Builds a plan, then locks and replaces its waiting jobs. A round continues past a job that was claimed: if it
   * restarted at once, workers could take another job during every new plan.
   */
  async #lockedPlan(jobs: readonly CheckedJob[], keys: readonly KeyRow[], read?: DedupePlan) {
    const replaced = new Map<number, CheckedJob>();
    const taken: EnqueuedRow[] = [];
    for (let plans = 0; plans < KEY_READS_MAX; plans++) {
      const plan = (plans === 0 && read) || (await this.readKeys(jobs, keys));
      for (const job of jobs) plan.add(job, job.row.queue_id);
      if (!(await confirmExpired(this.#queries, [...plan.expired]))) continue;
      const replaces = [...plan.replaces].filter(([number, { job }]) => replaced.get(number) !== job);
      // Lock the waiting jobs that satisfy a `runOnceMore` request, so that they cannot start before the caller's
      // transaction commits and miss its data.
      const standIns = this.#owner === 'caller' ? [...plan.standIns] : [];
      const wanted = taken.length + replaces.length + standIns.length;
      if (standIns.length > 0) taken.push(...(await this.#queries.run('holdWaiting', [standIns])));
      for (const [number, { job, keepsSince }] of replaces) {
        const [row] = await this.#queries.run('replace', [[job.row], number, keepsSince]);
        if (row === undefined) continue;
        replaced.set(number, job);
        taken.push(row);
      }
      if (taken.length === wanted) return { plan, taken };
    }
    throw keysKeepChanging();
  }

  /** Returns a plan without jobs. */
  async readKeys(jobs: readonly CheckedJob[], keys: readonly KeyRow[]): Promise<DedupePlan> {
    const queries = this.#queries;
    const [use, [now]] = await together(
      queries,
      () => this.#heldKeys.read(queries, keys),
      async () => (jobs.some(needsTime) ? queries.run('time', []) : []),
    );
    const usesRules = use.holders.length > 0 && jobs.some(needsRules);
    const rules = usesRules ? await this.#heldKeys.rules.current(queries) : undefined;
    return new DedupePlan(use, now?.at_ms ?? 0, rules);
  }
}

/**
 * A replaced or corrected job moves to the back of its group. The jobs that follow it in the input already have their
 * positions by then, so those of the same group move as well.
 */
function jobsToMoveBack(
  jobs: readonly CheckedJob[],
  { results, corrections }: DedupePlan,
  numbers: readonly number[],
): number[] {
  const groups = new Set<string>();
  const moving = new Set<number>();
  for (const [index, { outcome }] of results.entries()) {
    const group = jobs[index]!.row.group_key;
    const isReplacement = outcome === 'replaced' || corrections.get(numbers[index]!)?.index === index;
    if (group === null || (outcome === 'duplicate' && !isReplacement)) continue;
    if (isReplacement) groups.add(group);
    moving.delete(numbers[index]!);
    if (groups.has(group)) moving.add(numbers[index]!);
  }
  return [...moving];
}
