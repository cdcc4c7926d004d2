import type { Enqueued, LeasedJob, NewJob } from '@holdfast/contract';
import type { SqlStore } from '@holdfast/sql-store';
import { expect, vi } from 'vitest';

/** The context of one call. */
interface CallContext {
  /** Connected through the proxy. */
  readonly store: SqlStore<unknown>;
  /** A second store with a direct connection, used to observe what the call did. */
  readonly witness: SqlStore<unknown>;
  readonly queue: string;
  /** A job name that is unique to this call. */
  readonly name: string;
}

/** A call whose preconditions have been set up. */
interface PreparedCall {
  make(): Promise<unknown>;
  /** Returns how many of the call's jobs it was applied to, according to the witness. */
  done(): Promise<number>;
  /** Recovers as a caller would, so that the call ends up applied exactly once. */
  followUp(wasDone: boolean): Promise<void>;
}

export interface CutCall {
  readonly jobs: number;
  /** Empties the pool first, so that the cut can also hit the handshake and statement preparation. */
  readonly connects?: boolean;
  prepare(context: CallContext, jobs: number): Promise<PreparedCall>;
}

const HOUR_MS = 3_600_000;
const BRIEF_LEASE_MS = 100;
const WITHIN = { timeout: 30_000, interval: 20 };

/** The calls to interrupt, by description. */
export const CUT_CALLS: Readonly<Record<string, CutCall>> = {
  'an enqueue': { jobs: 1, prepare: plainEnqueue },
  'an enqueue that has to connect': { jobs: 1, connects: true, prepare: plainEnqueue },
  'an enqueue with a dedupe key': { jobs: 1, prepare: keyedEnqueue },
  'an enqueue of several jobs': { jobs: 3, prepare: plainEnqueue },
  'an enqueue of several jobs with a request id': { jobs: 3, prepare: requestedEnqueue },
  'a claim': { jobs: 2, prepare: claim },
  'an ack': { jobs: 2, prepare: ack },
  'a commit of an entry with jobs': { jobs: 2, prepare: commit },
};

function newJobs({ queue, name }: CallContext, count: number): NewJob[] {
  const backoff = { kind: 'fixed', baseMs: 1, jitter: 'none' } as const;
  return Array.from({ length: count }, (_, place) => ({ queue, name, payload: `{"n":${place}}`, backoff }));
}

/** Returns the ids of this call's jobs, which are the newest in the queue. */
async function stored({ witness, queue, name }: CallContext, state?: string): Promise<string[]> {
  const { rows } = await witness.browse({ queue }, { limit: 10 });
  return idsOf(rows.filter((row) => row.name === name && (state === undefined || row.state === state)));
}

function idsOf(jobs: readonly Pick<Enqueued, 'id'>[]): string[] {
  return jobs.map(({ id }) => id).sort();
}

/**
 * A plain enqueue is not idempotent, so any stored jobs are removed before the retry. The retry prepares the statement
 * again; otherwise the next call would do so and send different bytes.
 */
async function plainEnqueue(context: CallContext, count: number): Promise<PreparedCall> {
  const make = () => context.store.enqueue(newJobs(context, count));
  const followUp = async (wasDone: boolean) => {
    if (wasDone) await context.witness.remove({ ids: await stored(context) }, { actor: 'olga' });
    await make();
  };
  return { make, done: async () => (await stored(context)).length, followUp };
}

async function keyedEnqueue(context: CallContext, count: number): Promise<PreparedCall> {
  const jobs = newJobs(context, count).map((job) => ({ ...job, dedupe: { key: context.name } }));
  return repeatable(context, () => context.store.enqueue(jobs));
}

async function requestedEnqueue(context: CallContext, count: number): Promise<PreparedCall> {
  const requestId = `${context.queue} ${context.name}`;
  return repeatable(context, () => context.store.enqueue(newJobs(context, count), { requestId }));
}

function repeatable(context: CallContext, make: () => Promise<Enqueued[]>): PreparedCall {
  return {
    make,
    done: async () => (await stored(context)).length,
    followUp: async () => expect(idsOf(await make())).toEqual(await stored(context)),
  };
}

/** If the response is lost, the leases expire and count as an attempt. */
async function claim(context: CallContext, limit: number): Promise<PreparedCall> {
  const { store, witness, queue } = context;
  const enqueued = await witness.enqueue(newJobs(context, limit));
  const take = (leaseMs: number) => store.claim({ queues: [queue], limit, leaseMs, worker: 'one' });
  const followUp = async (wasDone: boolean) => {
    const leased: LeasedJob[] = [];
    // The server may still be rolling back the interrupted claim, and new claims skip its locked rows.
    await vi.waitUntil(async () => {
      if (wasDone) await witness.sweepNow();
      return leased.push(...(await take(HOUR_MS))) >= limit;
    }, WITHIN);
    expect(idsOf(leased)).toEqual(idsOf(enqueued));
    expect(leased.map(({ attempt }) => attempt)).toEqual(enqueued.map(() => (wasDone ? 2 : 1)));
  };
  return { make: () => take(BRIEF_LEASE_MS), done: async () => (await stored(context, 'leased')).length, followUp };
}

async function ack(context: CallContext, limit: number): Promise<PreparedCall> {
  const { store, witness, queue } = context;
  await witness.enqueue(newJobs(context, limit));
  const leased = await witness.claim({ queues: [queue], limit, leaseMs: HOUR_MS, worker: 'one' });
  const make = () => store.ack(leased.map(({ id, token }) => ({ id, token, result: '"sent"' })));
  return {
    make,
    done: async () => (await stored(context, 'completed')).length,
    followUp: async () => expect(await make()).toEqual(leased.map(() => 'ok')),
  };
}

/** The retry conflicts exactly if the interrupted commit was applied. */
async function commit(context: CallContext, count: number): Promise<PreparedCall> {
  const { store, witness, queue: namespace, name: key } = context;
  const write = { namespace, key, value: 'fired', ifVersion: null, jobs: newJobs(context, count) };
  const make = () => store.commit({ writes: [write] });
  const done = async () => {
    const { entries } = await witness.entries({ namespace, keys: [key] });
    const ids = await stored(context);
    expect(entries.flatMap(({ jobIds }) => jobIds)).toEqual(ids);
    return ids.length;
  };
  const followUp = async (wasDone: boolean) => expect((await make()).outcome).toBe(wasDone ? 'conflict' : 'committed');
  return { make, done, followUp };
}
