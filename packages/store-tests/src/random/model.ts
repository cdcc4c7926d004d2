import assert from 'node:assert/strict';
import type {
  Clock,
  CommitJob,
  Decision,
  FailItem,
  JobId,
  JobMark,
  JobRow,
  LeasedJob,
  LeaseToken,
  RunMeta,
} from '@holdfast/contract';
import { DEFAULT_MAX_ATTEMPTS, isGatewayClient, STEPS_ACTOR } from '@holdfast/contract/internal';
import { BY } from './scenario.js';
import type { Shutdown } from './storage.js';
import type { Call } from './store-calls.js';

/** `suspended` waits for its flow. `waiting` is otherwise scheduled, or ready. `failed` is dead without an attempt. */
export type Status = 'suspended' | 'waiting' | 'leased' | 'failed' | 'dead' | 'cancelled' | 'completed';

export interface ModelJob {
  readonly id: JobId;
  /** The job's payload, which names it in the history. */
  label: string;
  /** The feature that enqueued it also runs it. */
  hasOwnHandler?: true;
  stored: CommitJob;
  queue: string;
  status: Status;
  storedAtMs: number;
  /** Unlike `storedAtMs`, a replacement keeps it. */
  createdAtMs: number;
  changedAtMs: number;
  expiresAtMs: number;
  /** The number of counted attempts since the job was stored or retried. */
  attempts: number;
  /** The limit that a worker has stored since then. */
  attemptLimit?: RunMeta['attemptLimit'];
  /** How often the job has ended. */
  ends: number;
  firstClaimAtMs?: number | undefined;
  lease?: { readonly token: LeaseToken; readonly worker: string; untilMs: number };
  /** The last `replace` call during the job's latest lease. */
  correction?: Correction | undefined;
  ackedToken?: LeaseToken;
  /** The job, or one that it replaced, may have steps or messages. */
  usesSteps?: true;
  /** Its handler returns a result that is too large to store. */
  losesResult?: true;
  /** Its handler reads the results of other jobs without checking `resultLost`. */
  ignoresResultLost?: boolean;
  /** It has a debounce key, and has not ended or been transferred since it was stored or retried. */
  holdsDebounceKey: boolean;
  /** What the store knows of the job's steps. */
  mark?: JobMark['state'] | undefined;
  /** Its handler has completed a step since the job was stored, retried or transferred. */
  isHalfFinished?: boolean;
  /** A deleted job keeps its last status. */
  deletedBy?: 'remove' | 'retention';
}

interface Correction {
  readonly stored: CommitJob;
  readonly call: Call;
}

export interface ModelListener {
  onStored(job: ModelJob, call: Call): void;
  onStatus(job: ModelJob, previous: Status): void;
  onDeleted(job: ModelJob): void;
}

type CallOf<Method> = Extract<Call, { method: Method }>;

const DECISIONS: Record<Decision['to'], Partial<Record<Status, Status>>> = {
  resume: { suspended: 'waiting', failed: 'waiting' },
  suspend: { failed: 'suspended' },
  cancel: { suspended: 'cancelled' },
  fail: { suspended: 'failed' },
};

const UNSTARTED = { mark: undefined, isHalfFinished: false };

export function isUnfinished({ status }: Pick<ModelJob, 'status'>): boolean {
  return status === 'suspended' || status === 'waiting' || status === 'leased';
}

export function isDead({ status }: Pick<ModelJob, 'status'>): boolean {
  return status === 'dead' || status === 'failed';
}

export function holdsGroup(job: ModelJob): boolean {
  return isDead(job) && job.queue === 'hold' && job.stored.group !== undefined;
}

export function maxAttemptsOf({
  stored: { maxAttempts = DEFAULT_MAX_ATTEMPTS },
  attemptLimit,
}: ModelJob): number | null {
  return attemptLimit ? attemptLimit.maxAttempts : maxAttempts;
}

export function debounceKeyOf({ queue, stored: { dedupe } }: ModelJob): string | undefined {
  return dedupe?.onConflict === 'debounce' ? `${queue} ${dedupe.key}` : undefined;
}

export function describe(...jobs: readonly ModelJob[]): string {
  const facts = (job: ModelJob) => [
    job.status,
    job.deletedBy && `deleted by ${job.deletedBy}`,
    job.queue,
    job.stored.group,
  ];
  return jobs.map((job) => `${job.label} (${facts(job).filter(Boolean).join(', ')})`).join(', ');
}

/**
 * The life of every job, derived from the store calls and compared with the store after each one. It knows nothing of
 * flows or limits: features state their invariants in its terms.
 */
export class Model {
  readonly #jobs = new Map<JobId, ModelJob>();
  /** For the `asOf` of each plan, the jobs that have changed since. */
  readonly #plans = new Map<string, Set<ModelJob>>();
  /** The corrections of jobs that have just died. Their ids are known once they are found in the store. */
  readonly #unnumbered: Correction[] = [];
  readonly #clock: Clock;
  readonly #listener: ModelListener;

  constructor(clock: Clock, listener: ModelListener) {
    this.#clock = clock;
    this.#listener = listener;
  }

  /** The jobs that have not been deleted. */
  get jobs(): ModelJob[] {
    return [...this.#jobs.values()].filter(({ deletedBy }) => deletedBy === undefined);
  }

  job(id: JobId): ModelJob {
    return this.#jobs.get(id) ?? assert.fail(`The job ${id} was never enqueued.`);
  }

  /** Whether a retry would apply an older change after a newer one. */
  isSuperseded(job: ModelJob): boolean {
    const { jobs } = this;
    return this.#rivalsOf(job).some((other) => other.status !== 'cancelled' && jobs.indexOf(other) > jobs.indexOf(job));
  }

  /** Whether such a newer change has been applied, by a job that the store still has. */
  isOverwritten(job: ModelJob): boolean {
    const newer = this.#rivalsOf(job).filter((other) => this.jobs.indexOf(other) > this.jobs.indexOf(job));
    return !job.deletedBy && newer.some(({ status, deletedBy }) => status === 'completed' && !deletedBy);
  }

  /** A retry never overlaps a job with the same key. It applies an older change only to finish one half-done job. */
  #mayRetry(job: ModelJob, isSingle: boolean): boolean {
    if (job.status !== 'dead' || this.#rivalsOf(job).some(({ holdsDebounceKey }) => holdsDebounceKey)) return false;
    return !this.isSuperseded(job) || (isSingle && job.mark === 'working');
  }

  /** The jobs with the same debounce key as this dead job, unless it holds its group and so runs before them. */
  #rivalsOf(job: ModelJob): ModelJob[] {
    const key = debounceKeyOf(job);
    return key === undefined || holdsGroup(job) ? [] : this.jobs.filter((other) => debounceKeyOf(other) === key);
  }

  apply(call: Call): void {
    switch (call.method) {
      case 'enqueue':
        this.#enqueue(call);
        break;
      case 'commit':
        this.#commit(call);
        break;
      case 'plan':
        if (!this.#plans.has(call.result.asOf)) this.#plans.set(call.result.asOf, new Set());
        break;
      case 'claim':
        for (const lease of call.result) this.#claim(lease, call.args[0].worker);
        break;
      case 'ack':
      case 'fail':
      case 'release':
      case 'extend':
        this.#settle(call);
        break;
      case 'note':
        for (const [index, { id, runMeta }] of call.args[0].entries())
          if (runMeta && call.result[index] === 'ok') this.job(id).attemptLimit = runMeta.attemptLimit;
        break;
      case 'reschedule':
        if (call.result.done === 0 || !('ids' in call.args[0])) break;
        for (const changed of this.#plans.values()) changed.add(this.job(call.args[0].ids[0]!));
        break;
      case 'endJobs':
        this.#end(call);
        break;
      case 'redrive':
      case 'cancel':
      case 'remove':
      case 'transfer':
        this.#applyAction(call);
    }
  }

  /** Adopts what time, retention or a restart may have done. Any other difference from `rows` is a fault. */
  compare(rows: readonly JobRow[], shutdown?: Shutdown): void {
    const byId = new Map(rows.map((row) => [row.id, row]));
    for (const job of this.jobs) this.#applyTime(job, byId.get(job.id), shutdown);
    for (const { stored, call } of this.#unnumbered.splice(0)) {
      const row = rows.find(({ id, queue }) => queue === stored.queue && !this.#jobs.has(id));
      this.#store(row?.id ?? assert.fail(`The store has lost the correction ${stored.payload}.`), stored, call);
    }
    const byJob = new Map(rows.map((row) => [this.job(row.id), row]));
    for (const job of byJob.keys()) assert(!job.deletedBy, `${describe(job)} is in the store again.`);
    for (const job of this.jobs) {
      const row = byJob.get(job);
      if (row === undefined) {
        this.#delete(job, 'retention');
        continue;
      }
      const actual = `${statusOf(row, job)} in ${row.queue} after ${row.attempts} attempts`;
      const expected = `${job.status} in ${job.queue} after ${job.attempts} attempts`;
      assert(actual === expected, `${job.label} is ${actual}, but must be ${expected}.`);
    }
  }

  #applyTime(job: ModelJob, row: JobRow | undefined, shutdown?: Shutdown): void {
    const nowMs = this.#clock.now();
    if (job.status === 'leased') {
      if (row?.state === 'leased') return;
      const holdsKey = debounceKeyOf(job) === undefined ? job.stored.dedupe !== undefined : job.holdsDebounceKey;
      if (holdsKey && isGatewayClient(job.lease!.worker)) job.mark = 'waiting';
      if (shutdown === 'closed') this.#set(job, 'waiting', job.attempts - 1);
      else if (shutdown === 'killed' || job.lease!.untilMs <= nowMs) this.#fail(job, 'backoff');
    } else if (isUnfinished(job) && job.firstClaimAtMs === undefined && job.expiresAtMs <= nowMs) {
      // The expiry of a job that was revived is left to the worker.
      if (job.ends === 0) this.#set(job, 'cancelled');
    }
  }

  #enqueue(call: CallOf<'enqueue'>): void {
    for (const [index, { id, state, outcome }] of call.result.entries()) {
      const stored = call.args[0][index]!;
      if (outcome !== 'duplicate') this.#store(id, stored, call);
      else if (state === 'leased' && stored.dedupe?.onConflict === 'replace' && this.job(id).mark !== 'working')
        this.job(id).correction = { stored, call };
    }
  }

  /** Call when the job's lease has ended. */
  #applyCorrection(job: ModelJob): void {
    const { correction } = job;
    job.correction = undefined;
    if (correction !== undefined && job.status === 'dead') this.#unnumbered.push(correction);
    if (correction !== undefined && job.status === 'waiting') this.#store(job.id, correction.stored, correction.call);
  }

  #store(id: JobId, stored: CommitJob, call: Call): void {
    const nowMs = this.#clock.now();
    const replaced = this.#jobs.get(id);
    const isSpared = replaced?.mark === 'working' && stored.dedupe?.onConflict === 'debounce';
    if (replaced) assert(replaced.status === 'waiting' && !isSpared, `${describe(replaced)} was replaced.`);
    const job: ModelJob = Object.assign(replaced ?? { id }, {
      ends: 0,
      label: JSON.parse(stored.payload as string),
      stored,
      queue: stored.queue,
      status: stored.suspended ? 'suspended' : 'waiting',
      storedAtMs: nowMs,
      createdAtMs: replaced?.createdAtMs ?? nowMs,
      changedAtMs: nowMs,
      expiresAtMs: nowMs + (stored.expiresInMs ?? Number.POSITIVE_INFINITY),
      attempts: 0,
      attemptLimit: undefined,
      firstClaimAtMs: undefined,
      holdsDebounceKey: stored.dedupe?.onConflict === 'debounce',
      ...UNSTARTED,
    } as const);
    this.#jobs.set(id, job);
    this.#listener.onStored(job, call);
  }

  #commit(call: CallOf<'commit'>): void {
    if (call.result.outcome === 'conflict') return;
    const { writes, cancel, decide = [], mark } = call.args[0];
    const marked = mark && this.job(mark.id);
    if (marked?.status === 'leased' && marked.lease?.token === mark?.token) marked.mark = mark?.state;
    if (marked?.mark === 'working') marked.correction = undefined;
    const ids = call.result.written.flatMap(({ jobIds }) => jobIds);
    for (const [index, job] of writes.flatMap(({ jobs = [] }) => jobs).entries()) this.#store(ids[index]!, job, call);
    for (const id of cancel?.ids ?? []) if (isUnfinished(this.job(id))) this.#set(this.job(id), 'cancelled');
    for (const { id, to } of decide) {
      const job = this.job(id);
      const status = DECISIONS[to][job.status];
      if (status !== undefined && !job.deletedBy) this.#set(job, status);
    }
  }

  #claim({ id, token, leaseMs, attempt, payload }: LeasedJob, worker: string): void {
    const job = this.job(id);
    assert(job.status === 'waiting', `${describe(job)} was claimed.`);
    assert(payload === job.stored.payload, `${job.label} was claimed with the payload ${payload}.`);
    assert(attempt === ++job.attempts, `Attempt ${job.attempts} of ${job.label} has the number ${attempt}.`);
    job.lease = { token, worker, untilMs: this.#clock.now() + leaseMs };
    job.firstClaimAtMs ??= this.#clock.now();
    this.#set(job, 'leased');
  }

  #settle({ method, args, result }: CallOf<'ack' | 'fail' | 'release' | 'extend'>): void {
    for (const [index, { id, token }] of args[0].entries()) {
      const job = this.job(id);
      const isCurrent = job.status === 'leased' && job.lease?.token === token;
      const isRepeated = method === 'ack' && job.ackedToken === token && !job.deletedBy;
      assert(
        (isCurrent || isRepeated) === (result[index] === 'ok'),
        `${method} of ${describe(job)} returned ${result[index]}.`,
      );
      if (!isCurrent) continue;
      if (method === 'ack') this.#set(Object.assign(job, { ackedToken: token }), 'completed');
      else if (method === 'fail') this.#fail(job, args[0][index]!.then);
      else if (method === 'extend') job.lease!.untilMs = this.#clock.now() + args[0][index]!.leaseMs;
      else this.#set(job, 'waiting', job.attempts - 1);
    }
  }

  #fail(job: ModelJob, then: FailItem['then']): void {
    if (then === 'cancel') this.#set(job, 'cancelled');
    else this.#set(job, then === 'dead' || job.attempts >= (maxAttemptsOf(job) ?? Infinity) ? 'dead' : 'waiting');
  }

  #applyAction({ method, args, result }: CallOf<'redrive' | 'cancel' | 'remove' | 'transfer'>): void {
    assert('ids' in args[0], 'The model supports only selections by id.');
    const isSingle = args[0].ids.length === 1 && args[0].asOf === undefined;
    const applies = {
      redrive: (job: ModelJob) => this.#mayRetry(job, isSingle),
      cancel: isUnfinished,
      remove: (job: ModelJob) => job.status !== 'leased',
      transfer: (job: ModelJob) => isUnfinished(job) && job.status !== 'leased' && job.queue !== args[1],
    }[method];
    const selected = args[0].ids.map((id) => this.job(id));
    const changed = this.#plans.get(args[0].asOf ?? '');
    let done = 0;
    // One at a time, because a retried job takes its debounce key from the jobs after it.
    for (const job of selected) {
      if (job.deletedBy || changed?.has(job) || !applies(job)) continue;
      done++;
      if (method === 'remove' && args[1].actor !== BY.actor && args[1].actor !== STEPS_ACTOR) {
        this.#delete(job, 'retention');
        continue;
      }
      if (method === 'transfer') {
        Object.assign(job, UNSTARTED, { queue: args[1], holdsDebounceKey: false });
        for (const since of this.#plans.values()) since.add(job);
      } else if (method === 'redrive') this.#set(job, 'waiting', 0);
      else if (isUnfinished(job)) this.#set(job, 'cancelled');
      if (method === 'remove') this.#delete(job, 'remove');
    }
    assert(result.done === done, `${method} changed ${result.done} of ${describe(...selected)}.`);
  }

  #end({ args: [{ ids, asOf = '' }, { state }], result }: CallOf<'endJobs'>): void {
    const jobs = ids
      .map((id) => this.job(id))
      .filter((job) => !this.#plans.get(asOf)?.has(job))
      .filter(({ status, deletedBy }) => !deletedBy && (status === 'dead' || status === 'waiting'));
    assert(result.done === jobs.length, `endJobs changed ${result.done} of ${describe(...jobs)}.`);
    for (const job of jobs) {
      if (job.status === 'dead') this.#set(job, 'waiting', 0);
      this.#set(job, state, job.attempts + Number(state !== 'cancelled'));
    }
  }

  #set(job: ModelJob, status: Status, attempts: number = job.attempts): void {
    const previous = job.status;
    Object.assign(job, { status, attempts, changedAtMs: this.#clock.now() });
    const isDebounced = debounceKeyOf(job) !== undefined;
    if (previous === 'dead') Object.assign(job, { holdsDebounceKey: isDebounced, attemptLimit: undefined });
    if (!isUnfinished(job)) {
      const hasMark = job.mark === 'working' && (job.holdsDebounceKey || job.stored.group !== undefined);
      const mark = status === 'dead' && isDebounced && hasMark ? job.mark : undefined;
      Object.assign(job, UNSTARTED, { mark, holdsDebounceKey: false, ends: job.ends + 1 });
    }
    for (const changed of this.#plans.values()) changed.add(job);
    this.#listener.onStatus(job, previous);
    if (previous === 'leased') this.#applyCorrection(job);
  }

  #delete(job: ModelJob, by: 'remove' | 'retention'): void {
    assert(!isUnfinished(job), `The store has lost ${describe(job)}.`);
    job.deletedBy = by;
    this.#listener.onDeleted(job);
  }
}

function statusOf({ state, suspended, attempts }: JobRow, { stored }: ModelJob): Status {
  if (state === 'dead') return attempts === 0 ? 'failed' : 'dead';
  if (state !== 'scheduled' && state !== 'ready') return state;
  return suspended && stored.dedupe === undefined ? 'suspended' : 'waiting';
}
