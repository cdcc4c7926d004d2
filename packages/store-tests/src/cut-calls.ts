import type { Enqueued, JobStore, LeasedJob, NewJob } from '@holdfast/contract';
import type { SqlStore } from '@holdfast/sql-store';
import { expect, vi } from 'vitest';

/** Where one call is made. */
export interface Scene {
  /** Behind the proxy. */
  readonly store: JobStore;
  /** Another process, which is never cut off. */
  readonly witness: SqlStore<unknown>;
  readonly queue: string;
  /** Of the jobs of this call, and of no others. */
  readonly name: string;
}

/** A call that is ready to be made. */
export interface PreparedCall {
  make(): Promise<unknown>;
  /** To how many of its jobs it was done, as the witness sees it. */
  done(): Promise<number>;
  /** What a caller does next, after which the call is done once. */
  followUp(wasDone: boolean): Promise<void>;
}

export interface CutCall {
  readonly jobs: number;
  /** It finds no connection in the pool, so that the cut may meet the handshake and the preparing of statements too. */
  readonly connects?: boolean;
  prepare(scene: Scene, jobs: number): Promise<PreparedCall>;
}

const HOUR_MS = 3_600_000;
const BRIEF_LEASE_MS = 100;
const WITHIN = { timeout: 30_000, interval: 20 };

/** By what they are called in the name of a test. */
export const CUT_CALLS: Readonly<Record<string, CutCall>> = {
  'an enqueue': { jobs: 1, prepare: plainEnqueue },
  'an enqueue that has to connect': { jobs: 1, connects: true, prepare: plainEnqueue },
  'an enqueue with a dedupe key': { jobs: 1, prepare: keyedEnqueue },
  'an enqueue of several jobs': { jobs: 3, prepare: plainEnqueue },
  'an enqueue of several jobs with a request id': { jobs: 3, prepare: requestedEnqueue },
  'a claim': { jobs: 2, prepare: claim },
  'an ack': { jobs: 2, prepare: ack },
};

function newJobs({ queue, name }: Scene, count: number): NewJob[] {
  const backoff = { kind: 'fixed', baseMs: 1, jitter: 'none' } as const;
  return Array.from({ length: count }, (_, place) => ({ queue, name, payload: `{"n":${place}}`, backoff }));
}

/** The jobs of a call are the newest of their queue. */
async function stored({ witness, queue, name }: Scene, state?: string): Promise<string[]> {
  const { rows } = await witness.browse({ queue }, { limit: 10 });
  return idsOf(rows.filter((row) => row.name === name && (state === undefined || row.state === state)));
}

function idsOf(jobs: readonly Pick<Enqueued, 'id'>[]): string[] {
  return jobs.map(({ id }) => id).sort();
}

/** Nothing makes it safe to repeat, so what it left is removed first. Without the repeat the next call would begin by preparing its statement, and have other bytes. */
async function plainEnqueue(scene: Scene, count: number): Promise<PreparedCall> {
  const make = () => scene.store.enqueue(newJobs(scene, count));
  const followUp = async (wasDone: boolean) => {
    if (wasDone) await scene.witness.remove({ ids: await stored(scene) }, { actor: 'olga' });
    await make();
  };
  return { make, done: async () => (await stored(scene)).length, followUp };
}

async function keyedEnqueue(scene: Scene, count: number): Promise<PreparedCall> {
  const jobs = newJobs(scene, count).map((job) => ({ ...job, dedupe: { key: scene.name } }));
  return repeatable(scene, () => scene.store.enqueue(jobs));
}

async function requestedEnqueue(scene: Scene, count: number): Promise<PreparedCall> {
  const requestId = `${scene.queue} ${scene.name}`;
  return repeatable(scene, () => scene.store.enqueue(newJobs(scene, count), { requestId }));
}

function repeatable(scene: Scene, make: () => Promise<Enqueued[]>): PreparedCall {
  return {
    make,
    done: async () => (await stored(scene)).length,
    followUp: async () => expect(idsOf(await make())).toEqual(await stored(scene)),
  };
}

/** Leases that nobody got run out, and count as an attempt. */
async function claim(scene: Scene, limit: number): Promise<PreparedCall> {
  const { store, witness, queue } = scene;
  const enqueued = await witness.enqueue(newJobs(scene, limit));
  const take = (leaseMs: number) => store.claim({ queues: [queue], limit, leaseMs, worker: 'one' });
  const followUp = async (wasDone: boolean) => {
    const leased: LeasedJob[] = [];
    // The server may still be undoing a claim that was cut off, and what that has locked is skipped.
    await vi.waitUntil(async () => {
      if (wasDone) await witness.sweepNow();
      return leased.push(...(await take(HOUR_MS))) >= limit;
    }, WITHIN);
    expect(idsOf(leased)).toEqual(idsOf(enqueued));
    expect(leased.map(({ attempt }) => attempt)).toEqual(enqueued.map(() => (wasDone ? 2 : 1)));
  };
  return { make: () => take(BRIEF_LEASE_MS), done: async () => (await stored(scene, 'leased')).length, followUp };
}

async function ack(scene: Scene, limit: number): Promise<PreparedCall> {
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
