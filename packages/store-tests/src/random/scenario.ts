import { deserialize, serialize } from 'node:v8';
import type { ChunkOptions, JobOptions, PayloadCodec, StepOptions, WorkerOptions } from '@holdfast/core';
import type { SeededRandom } from '@holdfast/testing';
import { COST_MAX } from '../limits/workload.js';

export const HOUR_MS = 3_600_000;
export const DAY_MS = 24 * HOUR_MS;
export const LEASE_MS = 30_000;
export const BY = { actor: 'operator' };
export const CHUNKED_NAME = 'z';
export const JOB_NAMES = ['x', 'y', CHUNKED_NAME];
/** The queues with ordered groups are named after their `onDead`. */
export const ORDERED_QUEUES = ['hold', 'continue'];
export const QUEUES = [...ORDERED_QUEUES, 'sync', 'export'];
export const STEP_RETRIES: StepOptions = { maxAttempts: 2, backoff: { kind: 'fixed', baseMs: 100, jitter: 'none' } };

/** Strings stay JSON, because the model reads labels from the store. */
const BINARY_CODEC: PayloadCodec = {
  encode: (value) => (typeof value === 'string' ? JSON.stringify(value) : serialize(value)),
  decode: (payload) => (typeof payload === 'string' ? JSON.parse(payload) : deserialize(payload)),
};

/** The code of the errors that a scenario's `retryOnError` function rejects. */
export const HOPELESS = 'HOPELESS';
const isWorthRetrying = (error: unknown): boolean => Object(error).code !== HOPELESS;

type BoundsOf<State extends string> = Readonly<Record<State, { readonly count: number; readonly ageMs: number }>>;

/** What stays the same during a run. Some runs crowd their jobs into a few groups, where features meet most often. */
export class Scenario {
  readonly retention: BoundsOf<'completed' | 'cancelled' | 'dead'> & { readonly flows: BoundsOf<'completed' | 'dead'> };
  readonly worker: Pick<
    WorkerOptions,
    'steps' | 'codec' | 'timeoutMs' | 'retryOnError' | 'maxCrashes' | 'discardAbortedResults' | 'concurrencyByName'
  >;
  /** The settings of `forRoot`. They reach only the workers. */
  readonly root: { readonly defaults: { readonly maxAttempts: number | null } } | undefined;
  /** Absent if jobs of all names run one at a time. */
  readonly chunk: ChunkOptions | undefined;
  readonly #random: SeededRandom;
  readonly #queues: readonly string[];
  readonly #groups: readonly string[];
  readonly #usesLookAlikes: boolean;
  #labels = 0;

  constructor(random: SeededRandom, usesLookAlikes: boolean) {
    const counts = random.pick([[0, 1, 3], [1000]]);
    const bounds = () => ({ count: random.pick(counts), ageMs: random.pick([HOUR_MS, DAY_MS, 20 * DAY_MS]) });
    this.retention = {
      completed: bounds(),
      cancelled: bounds(),
      dead: bounds(),
      flows: { completed: bounds(), dead: bounds() },
    };
    this.chunk = random.chance(0.5) ? { size: random.pick([2, 5]), waitMs: random.pick([0, 200, 2000]) } : undefined;
    this.worker = {
      ...(this.chunk && { concurrencyByName: random.pick([{}, { y: 2 }, { y: 1, [CHUNKED_NAME]: 1 }]) }),
      ...(random.chance(0.5) && {
        steps: random.pick([{ timeoutMs: 5000 }, { ...STEP_RETRIES, timeoutMs: 5000 }]),
      }),
      ...(random.chance(0.5) && { codec: BINARY_CODEC }),
      ...(random.chance(0.3) && { timeoutMs: 3000 }),
      ...(random.chance(0.4) && { retryOnError: random.pick([false, isWorthRetrying]) }),
      ...(random.chance(0.3) && { discardAbortedResults: false }),
      ...(random.chance(0.5) && { maxCrashes: random.pick([2, 2, 3]) }),
    };
    this.root = random.pick([undefined, { defaults: { maxAttempts: null } }, { defaults: { maxAttempts: 3 } }]);
    this.#random = random;
    this.#usesLookAlikes = usesLookAlikes;
    this.#queues = random.pick([QUEUES, QUEUES, ORDERED_QUEUES, ['continue', 'sync'], ['sync', 'export']]);
    this.#groups = ['a', 'b', 'c', 'd'].slice(random.below(4));
  }

  /** Returns a new name, by which a failure report finds the relevant part of the history. */
  label(kind: string): string {
    return `${kind}-${++this.#labels}`;
  }

  /** Returns one of the texts, which resemble Holdfast's own. A control run draws it too, but gets an ordinary one. */
  lookAlike(texts: readonly string[]): string {
    const text = this.#random.pick(texts);
    return this.#usesLookAlikes ? text : 'An ordinary line.';
  }

  queue(): string {
    return this.#random.pick(this.#queues);
  }

  jobOptions(): Pick<
    JobOptions,
    'priority' | 'maxAttempts' | 'retryForMs' | 'backoff' | 'group' | 'cost' | 'expiresInMs'
  > {
    const random = this.#random;
    return {
      priority: random.pick([0, 0, 1]),
      ...random.pick([{ maxAttempts: 1 }, { maxAttempts: 2 }, { maxAttempts: 2 }, { maxAttempts: null }, {}]),
      backoff: { kind: 'fixed', baseMs: 20, jitter: 'none' },
      ...(random.chance(0.7) && { group: random.pick(this.#groups) }),
      ...(random.chance(0.2) && { cost: 1 + random.below(COST_MAX) }),
      ...(random.chance(0.15) && { expiresInMs: random.pick([1000, 20_000]) }),
      ...(random.chance(0.25) && { retryForMs: random.pick([2000, 2000, 40_000, null]) }),
    };
  }
}
