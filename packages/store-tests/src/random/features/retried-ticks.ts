import assert from 'node:assert/strict';
import { UnrecoverableError } from '@holdfast/contract';
import type { StepContext } from '@holdfast/core';
import type { Cluster } from '../cluster.js';
import { describe, type ModelJob, type Status } from '../model.js';
import type { Process } from '../process.js';
import { BY } from '../scenario.js';
import type { Call } from '../store-calls.js';

const SCHEDULES_NAMESPACE = 'holdfast.schedules';

interface Tick {
  /** The key of its schedule's entry. */
  readonly scheduleId: string;
  readonly diesOnce: boolean;
  isRetried?: true;
  /** Since when the retried job is known to have been ready or running. */
  activeSinceMs?: number | undefined;
}

/** Unless `overlap` is `'allow'`, no tick enqueues a job while a retried job of its schedule is ready or running. */
export class RetriedTicks {
  readonly #cluster: Cluster;
  /** The `overlap` of each definition, by the label of its jobs. */
  readonly #overlaps = new Map<string, string>();
  readonly #ticks = new Map<ModelJob, Tick>();

  constructor(cluster: Cluster) {
    this.#cluster = cluster;
  }

  onDefined(label: string, overlap: string): void {
    this.#overlaps.set(label, overlap);
  }

  /** A scheduler reads the earlier jobs once the tick is due, so it can miss only what has happened since then. */
  onTick(job: ModelJob): void {
    if (this.#overlaps.get(job.label) === 'allow') return;
    const { key, tickAtMs } = job.stored.meta!.schedule!;
    const scheduleId = JSON.stringify(job.queue) + key;
    for (const [earlier, { scheduleId: other, activeSinceMs = Number.POSITIVE_INFINITY }] of this.#ticks) {
      const overlaps = other === scheduleId && activeSinceMs < tickAtMs;
      assert(!overlaps, `A tick enqueued ${job.label} beside the retried job ${earlier.id}, ${describe(earlier)}.`);
    }
    this.#ticks.set(job, { scheduleId, diesOnce: !job.usesSteps && this.#cluster.random.chance(0.7) });
  }

  handle({ token }: StepContext): Promise<void> | undefined {
    const dies = this.#ticks.entries().some(([job, tick]) => tick.diesOnce && !job.ends && job.lease?.token === token);
    return dies ? Promise.reject(new UnrecoverableError('The account is suspended.')) : undefined;
  }

  /** A job that waits after a run may be scheduled, which the model does not distinguish from ready. */
  onStatus(job: ModelJob, previous: Status): void {
    const tick = this.#ticks.get(job);
    if (tick === undefined) return;
    if (previous === 'dead') tick.isRetried = true;
    const isActive = tick.isRetried && (previous === 'dead' || job.status === 'leased');
    tick.activeSinceMs = isActive ? (tick.activeSinceMs ?? this.#cluster.clock.now()) : undefined;
  }

  onCall({ method, args, result }: Call): void {
    if (method === 'reschedule' && result.done > 0 && 'ids' in args[0]) {
      const tick = this.#ticks.get(this.#cluster.model.job(args[0].ids[0]!));
      if (tick) tick.activeSinceMs = undefined;
    }
    if (method !== 'commit' || result.outcome === 'conflict') return;
    for (const { namespace, key, value } of args[0].writes) {
      if (namespace !== SCHEDULES_NAMESPACE || (value && JSON.parse(value).policy.overlap !== 'allow')) continue;
      // A schedule forgets its jobs when it is removed, or while it allows overlaps.
      for (const [job, { scheduleId }] of this.#ticks) if (scheduleId === key) this.#ticks.delete(job);
    }
  }

  /** Other operations rarely let a tick's job die, and keep its retry waiting until the next tick. */
  async retryBetweenTicks(process: Process, everyMs: number): Promise<void> {
    const cluster = this.#cluster;
    await cluster.executeCalls();
    await cluster.advance(everyMs);
    await cluster.hurry(process, 1);
    await cluster.executeCalls();
    const job = [...this.#ticks.keys()].findLast(({ status, deletedBy }) => status === 'dead' && !deletedBy);
    if (job === undefined) return;
    cluster.log(`${process.name} retries ${job.label}`);
    process.spawn(() => process.store.redrive({ ids: [job.id] }, BY));
    await cluster.executeCalls();
    await cluster.advance(everyMs);
  }
}
