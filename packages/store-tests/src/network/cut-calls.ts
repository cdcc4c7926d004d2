import type { Enqueued, JobStore, LeasedJob, NewJob } from '@holdfast/contract';
import type { SqlStore } from '@holdfast/sql-store';
import { expect, vi } from 'vitest';

/** The context of one call. */
export interface CallContext {
  /** Connected through the proxy. */
  readonly store: JobStore;
  /** A second store with a direct connection, used to observe what the call did. */
  readonly witness: SqlStore<unknown>;
  readonly queue: string;
  /** A job name that is unique to this call. */
  readonly name: string;
}

/** A call whose preconditions have been set up. */
export interface PreparedCall {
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
  prepare(scene: CallContext, jobs: number): Promise<PreparedCall>;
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
async function plainEnqueue(scene: CallContext, count: number): Promise<PreparedCall> {
  const make = () => scene.store.enqueue(newJobs(scene, count));
  const followUp = async (wasDone: boolean) => {
    if (wasDone) await scene.witness.remove({ ids: await stored(scene) }, { actor: 'olga' });
    await make();
  };
  return { make, done: async () => (await stored(scene)).length, followUp };
}

async function keyedEnqueue(scene: CallContext, count: number): Promise<PreparedCall> {
  const jobs = newJobs(scene, count).map((job) => ({ ...job, dedupe: { key: scene.name } }));
  return repeatable(scene, () => scene.store.enqueue(jobs));
}

async function requestedEnqueue(scene: CallContext, count: number): Promise<PreparedCall> {
  const requestId = `${scene.queue} ${scene.name}`;
  return repeatable(scene, () => scene.store.enqueue(newJobs(scene, count), { requestId }));
}

function repeatable(scene: CallContext, make: () => Promise<Enqueued[]>): PreparedCall {
  return {
    make,
    done: async () => (await stored(scene)).length,
    followUp: async () => expect(idsOf(await make())).toEqual(await stored(scene)),
  };
}

/** If the response is lost, the leases expire and count as an attempt. */
async function claim(scene: CallContext, limit: number): Promise<PreparedCall> {
  const { store, witness, queue } = scene;
  const enqueued = await witness.enqueue(newJobs(scene, limit));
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
  return { make: () => take(BRIEF_LEASE_MS), done: async () => (await stored(scene, 'leased')).length, followUp };
}

async function ack(scene: CallContext, limit: number): Promise<PreparedCall> {
  const { store, witness, queue } = scene;
  await witness.enqueue(newJobs(scene, limit));
  const leased = await witness.claim({ queues: [queue], limit, leaseMs: HOUR_MS, worker: 'one' });
  const make = () => store.ack(leased.map(({ id, token }) => ({ id, token, result: '"sent"' })));
  return {
    make,
    done: async () => (await stored(scene, 'completed')).length,
    followUp: async () => expect(await make()).toEqual(leased.map(() => 'ok')),
  };
}
