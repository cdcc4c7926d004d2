import type { QueueSummary } from '@holdfast/contract';
import { storeView } from '@holdfast/contract/internal';
import type { FailingStep } from '../../steps/storage/step-records.js';
import { readFailingSteps } from '../steps/step-progress.js';
import { deletedDeadJobs } from './deaths.js';
import type { Facts } from './facts.js';
import { findFailures, retryingJobs } from './failures.js';
import { type Finding, isCritical } from './finding.js';
import { withPresumedIdleness } from './idle-queue.js';
import { snoozingJobs } from './snoozes.js';
import { findStalls } from './stalls.js';
import { heldGroups } from './stopped-groups.js';
import { RECENT_MS } from './thresholds.js';

/** These are examined in every check, so that the first alerts of a large outage are not delayed. */
const WORST_QUEUES = 5;
/** After this many reads for the other queues, a check begins no further examination. */
const READS_MAX = 200;
/** An open dashboard asks for checks more often than this. */
const CHECK_GAP_MS_MAX = 60_000;
const POSTPONED = new Error('The check has used up its reads.');

interface Examination {
  /** The number of the check. */
  readonly check: number;
  readonly atMs: number;
  readonly findings: readonly Finding[];
}

interface JudgeOptions {
  /** Also finds the failures that raise no alert. The monitor does not spend its reads on those. */
  readonly isForDisplay?: boolean;
  readonly readsMax?: number;
}

export interface Judgement {
  /** The queues with the most jobs at stake come first. */
  readonly findings: readonly Finding[];
  /** The queues that need an examination, and have not had a recent one. */
  readonly unexamined: ReadonlySet<string>;
}

/**
 * Judges the work of all queues at a bounded cost. Most need only the shared facts. Those that need reads of their own
 * take turns, and keep their last findings in between.
 */
export class QueueJudge {
  readonly #examinations = new Map<string, Examination>();
  readonly #preferred = new Set<string>();
  readonly #options: JudgeOptions;
  #checks = 0;
  #checkedAtMs = -Infinity;
  /** When the current series of checks began. Before that, the queues took no turns. */
  #watchedFromMs = -Infinity;

  constructor(options: JudgeOptions = {}) {
    this.#options = options;
  }

  /** Gives a queue one of the first turns of the next check. */
  prefer(queue: string): void {
    this.#preferred.add(queue);
  }

  async judge(facts: Facts): Promise<Judgement> {
    const check = ++this.#checks;
    if (facts.nowMs - this.#checkedAtMs > CHECK_GAP_MS_MAX) this.#watchedFromMs = facts.nowMs;
    this.#checkedAtMs = facts.nowMs;
    const steps = await readFailingSteps(facts.store);
    const ranked = facts.queues.toSorted((one, other) => jobsAtStake(other) - jobsAtStake(one));
    const lastOf = ({ name }: QueueSummary): Examination | undefined => this.#examinations.get(name);
    const worst = ranked
      .filter((queue) => lastOf(queue)?.findings.some(({ severity }) => severity === 'critical'))
      .slice(0, WORST_QUEUES);
    // Within a turn, backlogs come last. They cost the most reads, and their counts already show a stall.
    const inTurn = ranked
      .toSorted((one, other) => Math.sign(one.counts.ready) - Math.sign(other.counts.ready))
      .sort((one, other) => (lastOf(one)?.check ?? 0) - (lastOf(other)?.check ?? 0));
    const preferred = inTurn.filter(({ name }) => this.#preferred.has(name));
    this.#preferred.clear();
    const byQueue = new Map<QueueSummary, readonly Finding[]>();
    const unexamined = new Set<string>();
    let readsLeft = this.#options.readsMax ?? READS_MAX;
    for (const queue of new Set([...worst, ...preferred, ...inTurn])) {
      const reads = new Map<string, unknown>();
      try {
        const counted = withReads(facts, readsLeft > 0 ? reads : undefined);
        const findings = await examine(counted, queue, steps);
        if (this.#options.isForDisplay) findings.push(...(await retryingJobs(counted, queue, steps, findings)));
        if (reads.size === 0) this.#examinations.delete(queue.name);
        else this.#examinations.set(queue.name, { check, atMs: facts.nowMs, findings });
        if (!worst.includes(queue)) readsLeft -= reads.size;
        byQueue.set(queue, findings);
      } catch (error) {
        if (error !== POSTPONED) throw error;
        const { atMs = -Infinity, findings = [] } = lastOf(queue) ?? {};
        const isRecent = facts.nowMs - atMs < RECENT_MS;
        if (!isRecent || atMs < this.#watchedFromMs) unexamined.add(queue.name);
        const presumed = await withPresumedIdleness(facts, queue, isRecent ? findings : [], isRecent ? atMs : 0);
        byQueue.set(
          queue,
          presumed.map((finding) => ({ ...finding, isUnverified: true })),
        );
      }
    }
    return { findings: ranked.flatMap((queue) => byQueue.get(queue)!), unexamined };
  }
}

function jobsAtStake({ counts, retrying }: QueueSummary): number {
  return counts.ready + retrying + counts.dead;
}

/** A name that is failing is not also reported as stalled. */
async function examine(facts: Facts, queue: QueueSummary, steps: readonly FailingStep[]): Promise<Finding[]> {
  const failures = await findFailures(facts, queue, steps);
  const failing = failures.filter(isCritical).map(({ subject }) => subject);
  const stalls = await findStalls(facts, queue);
  return [
    ...failures,
    ...stalls.filter(({ subject }) => subject === undefined || !failing.includes(subject)),
    ...(await heldGroups(facts, queue)),
    ...(await snoozingJobs(facts, queue)),
    ...(await deletedDeadJobs(facts, queue)),
  ];
}

/** Makes each distinct read once, and records it in `reads`. Without `reads`, every read rejects with `POSTPONED`. */
function withReads(facts: Facts, reads: Map<string, unknown> | undefined): Facts {
  function recorded<Source extends object>(source: Source, methods: readonly (keyof Source)[]): Source {
    const overrides = methods.map((method) => {
      const read = async (...values: unknown[]): Promise<unknown> => {
        if (reads === undefined) throw POSTPONED;
        const call = source[method] as (...values: unknown[]) => unknown;
        return reads.getOrInsertComputed(JSON.stringify([method, values]), () => call.apply(source, values));
      };
      return [method, read];
    });
    return storeView(source, Object.fromEntries(overrides));
  }
  const { store, views } = facts;
  return {
    ...facts,
    store: recorded(store, ['browse', 'entries', 'findDeadGroups', 'job', 'limitUsage', 'plan']),
    views: { ...views, limits: recorded(views.limits, ['unredactedGroups']) },
  };
}
