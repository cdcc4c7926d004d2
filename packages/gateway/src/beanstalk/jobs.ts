import {
  type ActionOrigin,
  InvalidArgumentError,
  type JobDetail,
  type JobError,
  type JobId,
  type JobRow,
  type JobState,
  type NewJob,
} from '@holdfast/contract';
import {
  describedValue,
  formatId,
  isGatewayClient,
  parseId,
  readPages,
  STORE_LIMITS,
} from '@holdfast/contract/internal';
import { JobDependencies, JobRetry, runJobsNow, StaleJobs } from '@holdfast/core/internal';
import { nextTurn } from '../next-turn.js';
import type { GatewayParts } from '../protocol-server.js';
import type { GatewayQueue } from '../queues/gateway-queues.js';
import { type Command, TUBE_NAME } from './command-reader.js';
import { type Reply, withBody } from './replies.js';

export const DEFAULT_TUBE = 'default';
export const DEFAULT_TTR_MS = 60_000;
export const DISCONNECTED: JobError = {
  class: 'Disconnected',
  message: 'The beanstalkd client disconnected.',
  origin: 'client',
};
export const ORIGIN: ActionOrigin = { actor: 'beanstalk' };
/** Jobs in other states do not exist for clients. */
export const STATE_NAMES = { ready: 'ready', leased: 'reserved', scheduled: 'delayed', dead: 'buried' } as const;
export type VisibleState = keyof typeof STATE_NAMES;
export type VisibleJob = JobDetail & { readonly state: VisibleState };

/** Stores list jobs only from newest to oldest, so up to 10,000 are read and sorted. */
const PAGES_MAX = 10_000 / STORE_LIMITS.pageRowsMax;
/** Each read holds a payload of up to 1 MiB, and delays the store's other calls. */
const CONCURRENT_READS = 8;

export function ttrMsOf({ meta, timeoutMs = DEFAULT_TTR_MS }: Pick<NewJob, 'meta' | 'timeoutMs'>): number {
  return Math.min(
    STORE_LIMITS.leaseMsMax,
    Math.max(1000, Math.ceil((meta?.beanstalkTtrSeconds ?? 0) * 1000) || timeoutMs),
  );
}

export function delayMsOf(seconds: number): number {
  return Math.min(STORE_LIMITS.delayMsMax, seconds * 1000);
}

/** The commands on jobs that need no reservation. They see only what the allow-list and `names` admit. */
export class Jobs {
  readonly #parts: GatewayParts;
  readonly #dependencies: JobDependencies;
  /** The part that all of the store's ids share. It is unknown until a job has been seen. */
  #tag: string | undefined;
  /** One promise for each of the latest reads. The next read waits for the oldest. */
  readonly #reads: Promise<void>[] = Array(CONCURRENT_READS).fill(Promise.resolve());

  constructor(parts: GatewayParts) {
    this.#parts = parts;
    this.#dependencies = new JobDependencies(parts.store);
  }

  async learnTag(): Promise<void> {
    const [job] = (await this.#parts.store.browse({}, { limit: 1 })).rows;
    if (job) this.numberOf(job.id);
  }

  numberOf(id: JobId): number {
    this.#tag ??= id.slice(0, id.lastIndexOf('-'));
    const number = parseId(this.#tag, id);
    if (number !== undefined) return number;
    const problem = `beanstalkd clients need numbered jobs, but the store has the id ${describedValue(id)}.`;
    throw new InvalidArgumentError('store', `${problem} Use the log, PostgreSQL or MySQL store.`);
  }

  /** @throws InvalidArgumentError if the tube is not allowed */
  requireQueue(tube: string): GatewayQueue {
    const queue = this.#parts.queues.get(tube);
    if (queue) return queue;
    const rule = `It must be listed in queues, and have at most ${STORE_LIMITS.queueNameBytesMax} characters.`;
    throw new InvalidArgumentError('tube', `The tube is not allowed. ${rule}`);
  }

  async put(tube: string, { numbers: [priority, delay, ttr], body }: Command): Promise<number> {
    const options = delay === 0 ? { priority } : { priority, delayMs: delayMsOf(delay) };
    let job = await this.requireQueue(tube).toJob(body, options);
    if (ttrMsOf(job) !== ttr * 1000) job = { ...job, meta: { ...job.meta, beanstalkTtrSeconds: Math.max(1, ttr) } };
    const [enqueued] = await this.#parts.store.enqueue([job]);
    return this.numberOf(enqueued!.id);
  }

  async find(number: number): Promise<VisibleJob | undefined> {
    if (this.#tag === undefined) await this.learnTag();
    if (this.#tag === undefined || !Number.isSafeInteger(number)) return undefined;
    const job = await this.#read(formatId(this.#tag, number));
    if (job === undefined || !(job.state in STATE_NAMES) || !TUBE_NAME.test(job.queue)) return undefined;
    return this.#parts.queues.get(job.queue)?.delivers(job.name) ? (job as VisibleJob) : undefined;
  }

  toReply(word: 'FOUND' | 'RESERVED', job: Pick<JobDetail, 'id' | 'queue' | 'name' | 'payload'>): Reply {
    return withBody(`${word} ${this.numberOf(job.id)}`, this.requireQueue(job.queue).toBody(job));
  }

  async peek(number: number): Promise<Reply> {
    const job = await this.find(number);
    return job ? this.toReply('FOUND', job) : 'NOT_FOUND';
  }

  async peekFirst(tube: string, state: JobState): Promise<Reply> {
    // Workers may take the first jobs while the rest are being read.
    for (const id of await this.#first(tube, state, STORE_LIMITS.pageRowsMax, () => true)) {
      const job = await this.find(this.numberOf(id));
      if (job?.state === state) return this.toReply('FOUND', job);
    }
    return 'NOT_FOUND';
  }

  /** Completes a job whose reservation was lost, and removes any other. Returns its tube on success. */
  async delete(number: number, wasReserved: boolean): Promise<string | undefined> {
    const job = await this.find(number);
    // A job that was reserved but has no attempt has been replaced or retried since.
    if (job === undefined || (wasReserved && job.attempts === 0)) return undefined;
    if (wasInterrupted(job) && (wasReserved || job.state !== 'dead'))
      return (await this.#parts.workers.ackLate(job.id, wasInterrupted))?.queue;
    // Removing a job that has started would cancel its dependants.
    if (job.noticeTag !== undefined && job.attempts > 0 && (wasReserved || job.state !== 'dead')) return undefined;
    return (await this.#dependencies.remove({ ids: [job.id] }, ORIGIN)).done > 0 ? job.queue : undefined;
  }

  async kick(tube: string, bound: number): Promise<number> {
    // Stale jobs must not count toward the bound, or they would keep all later ones buried.
    const stale = new StaleJobs(this.#parts.store);
    for (const state of ['dead', 'scheduled'] as const) {
      const ids = await this.#first(tube, state, bound, isKickable, state === 'dead' ? stale : undefined);
      if (ids.length > 0) return this.#kick(state, ids);
    }
    return 0;
  }

  async kickJob(number: number): Promise<boolean> {
    const job = await this.find(number);
    return job !== undefined && (await this.#kick(job.state, [job.id])) > 0;
  }

  #read(id: JobId): Promise<JobDetail | undefined> {
    const read = this.#reads.shift()!.then(() => this.#parts.store.job(id));
    this.#reads.push(read.then(nextTurn, nextTurn));
    return read;
  }

  async #kick(state: JobState, ids: JobId[]): Promise<number> {
    if (state === 'dead') return (await new JobRetry(this.#parts.store).run({ ids }, ORIGIN)).done;
    return (await runJobsNow(this.#parts.store, { ids }, ORIGIN)).done;
  }

  /** The first jobs in the order in which they would be reserved, become due or were buried. */
  async #first(
    tube: string,
    state: JobState,
    limit: number,
    matches: (job: JobRow) => boolean,
    stale?: StaleJobs,
  ): Promise<JobId[]> {
    let first: { id: JobId; rank: number; atMs: number }[] = [];
    for await (const rows of this.#pages(tube, state)) {
      const skipped = await stale?.among(rows.map(({ id }) => id));
      for (const { id, priority, suspended, runAtMs, updatedAtMs } of rows.filter(matches)) {
        if (skipped?.has(id)) continue;
        const rank = state === 'ready' ? priority : Number(suspended ?? false);
        first.push({ id, rank, atMs: state === 'dead' ? updatedAtMs : runAtMs });
      }
      first.sort((a, b) => a.rank - b.rank || a.atMs - b.atMs || this.numberOf(a.id) - this.numberOf(b.id));
      first = first.slice(0, Math.min(limit, STORE_LIMITS.settleItemsMax));
    }
    return first.map(({ id }) => id);
  }

  async *#pages(tube: string, state: JobState): AsyncGenerator<readonly JobRow[]> {
    const { store, queues } = this.#parts;
    const queue = queues.get(tube);
    if (queue === undefined) return;
    for (const name of new Set(queue.options.names ?? [''])) {
      const filter = { queue: tube, state, ...(name && { name }) };
      for await (const { rows } of readPages((request) => store.browse(filter, request), PAGES_MAX)) yield rows;
    }
  }
}

/** Whether a client lost its reservation through a timeout, a disconnect or a restart, and may still be working. */
function wasInterrupted({ attempts, attemptLog }: JobDetail): boolean {
  const last = attemptLog.at(-1);
  if (last === undefined || !isGatewayClient(last.worker) || last.outcome === 'running') return false;
  return (
    last.outcome === 'released' ||
    (attempts > 0 && (last.outcome !== 'failed' || last.error?.class === DISCONNECTED.class))
  );
}

/** A job that waits for a dependency, or died with it, follows that dependency. */
function isKickable(job: JobRow): boolean {
  return job.state === 'dead' ? job.attempts > 0 : !job.suspended;
}
