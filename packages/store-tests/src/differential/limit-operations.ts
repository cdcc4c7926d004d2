/**
 * Random operations on limits, groups and debouncing. They avoid what the contract leaves open:
 *
 * - The order of turns: no two groups share a priority, so priority always decides between them.
 * - The lines of limiters: no two queues share a limiter.
 * - The places of costly jobs: in one run, either all jobs cost 1 or all claims ask for every name.
 * - Which starts a store still keeps: a rate is never removed, and its window never changes.
 */
import type { GroupLimits, Hold, LimitScope, LimitSettings, LimitTarget, NewJob } from '@holdfast/contract';
import { limitKey } from '@holdfast/contract/internal';
import type { SeededRandom } from '@holdfast/testing';
import { between, pick, QUEUES } from './random-values.js';

export type LimitCall =
  | { readonly type: 'setLimits'; readonly target: LimitTarget; readonly settings: LimitSettings | null }
  | { readonly type: 'clearHold'; readonly scope: LimitScope }
  /** Gives one job the priority that `level` stands for in its group. */
  | { readonly type: 'setLevel'; readonly pick: number; readonly level: number };

const GROUPS = ['g', 'h'];
const PER_MS = 1500;
const BY = { actor: 'olga' };

const limitersOf = (queue: string) => [`all of ${queue}`, `each of ${queue}`];

export const SCOPES: readonly LimitScope[] = QUEUES.flatMap((queue): LimitScope[] => [
  { kind: 'queue', queue },
  { kind: 'limiter', limiter: `all of ${queue}` },
  ...GROUPS.map((group) => ({ kind: 'group' as const, queue, group })),
  ...GROUPS.map((group) => ({ kind: 'limiter' as const, limiter: `each of ${queue}`, group })),
]);

/** Returns a priority that only jobs of this group have. */
export function priorityOf(level: number, group: string | undefined): number {
  return level * (GROUPS.length + 1) + (group === undefined ? GROUPS.length : GROUPS.indexOf(group));
}

/** Gives a job a group, a cost and a debounce, each at random. */
export function withLimitOptions(random: SeededRandom, job: NewJob): NewJob {
  const group = random.pick([undefined, ...GROUPS, ...GROUPS]);
  const bound = random.pick([{}, { delayMsMax: 300 }, { delayMsMax: 2000 }]);
  return {
    ...job,
    priority: priorityOf(job.priority ?? 0, group),
    ...(group === undefined ? {} : { group }),
    ...(random.chance(0.3) ? { cost: random.pick([1, 2, 5]) } : {}),
    ...(random.chance(0.25) ? { dedupe: { key: random.pick(['k', 'l']), onConflict: 'debounce', ...bound } } : {}),
  };
}

export function randomHold(random: SeededRandom): Hold {
  const limiter = random.pick(QUEUES.flatMap(limitersOf));
  return { forMs: random.pick([0, 300, 2500]), ...(random.chance(0.5) ? { limiter } : {}) };
}

/** Generates the limit calls of one run. */
export class LimitCalls {
  readonly #random: SeededRandom;
  readonly #startMs: number;
  /** Whether each target that has been set has a rate. */
  readonly #hasRate = new Map<string, boolean>();

  /** @param startMs The wall-clock time at which the run starts. */
  constructor(random: SeededRandom, startMs: number) {
    this.#random = random;
    this.#startMs = startMs;
  }

  next(): LimitCall {
    const random = this.#random;
    if (random.chance(0.15)) return { type: 'clearHold', scope: random.pick(SCOPES) };
    return random.chance(0.15) ? { type: 'setLevel', pick: pick(random), level: random.below(3) } : this.setLimits();
  }

  setLimits(): LimitCall {
    const random = this.#random;
    const target = randomTarget(random);
    const hasRate = this.#hasRate.get(limitKey(target)) ?? random.chance(0.4);
    this.#hasRate.set(limitKey(target), hasRate);
    const limits = {
      ...random.pick([{}, { concurrency: null }, { concurrency: 1 }, { concurrency: 2 }, { concurrency: 3 }]),
      ...(hasRate ? { rate: { max: between(random, 1, 6), perMs: PER_MS, spread: random.chance(0.2) } } : {}),
    };
    return {
      type: 'setLimits',
      target,
      settings: !hasRate && random.chance(0.15) ? null : this.#settings(target, limits),
    };
  }

  #settings(target: LimitTarget, limits: GroupLimits): LimitSettings {
    const random = this.#random;
    const override = { limits, atMs: 0, ...BY };
    if (target.kind === 'limiter') return { declared: { ...limits, perGroup: target.limiter.startsWith('each') } };
    if (target.kind === 'queue') {
      return { declared: { ...limits, limiters: limitersOf(target.queue).filter(() => random.chance(0.7)) } };
    }
    if (target.kind === 'groups') {
      const orders = [{ weight: 2 }, {}, { ordered: true }, { ordered: true, onDead: 'continue' }] as const;
      return { declared: random.pick(orders), override };
    }
    const end = random.pick([{}, { untilMs: this.#startMs + random.below(10_000) }]);
    return { override, ...(random.chance(0.3) ? { paused: { sinceMs: 0, ...end, ...BY } } : {}) };
  }
}

function randomTarget(random: SeededRandom): LimitTarget {
  const queue = random.pick(QUEUES);
  return random.pick<LimitTarget>([
    { kind: 'queue', queue },
    { kind: 'groups', queue },
    { kind: 'groups', queue },
    { kind: 'group', queue, group: random.pick(GROUPS) },
    { kind: 'limiter', limiter: random.pick(limitersOf(queue)) },
  ]);
}
