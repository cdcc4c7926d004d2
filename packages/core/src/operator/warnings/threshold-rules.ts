import type { AttentionFact, LatencyPoint, ProcessIdentity, QueuePause, QueueSummary } from '@holdfast/contract';
import { isIdle } from '../../worker/present-workers.js';
import type { FailingSchedule } from '../views/schedule-reader.js';
import { counted, duration } from './phrases.js';
import { isForgotten, type RuleContext, threshold } from './thresholds.js';

/** The short window finds an outage of a busy queue quickly, and the long one that of a quiet queue. */
const FAILURE_WINDOWS_MS = [300_000, 60_000];
const STALLED_MS = 30_000;
const SYNC_WINDOW_MS = 60_000;
const SLOW_SYNCS_MIN = 3;
export const RECENT_CRASH_MS = 900_000;

export interface ThresholdFacts extends RuleContext {
  readonly queues: readonly QueueSummary[];
  /** By queue. No warning names a group, because its key may be redacted. */
  readonly groupPauses?: ReadonlyMap<string, readonly QueuePause[]>;
  readonly failingSchedules?: readonly FailingSchedule[];
  /** Those within `RECENT_CRASH_MS`, newest first. */
  readonly crashes?: readonly { readonly process: ProcessIdentity }[];
  readonly syncLatency?: readonly LatencyPoint[];
  readonly diskFreeBytes?: number | undefined;
}

export function failureRates(facts: ThresholdFacts): AttentionFact[] {
  return facts.queues.flatMap(({ name: queue, throughput }): AttentionFact[] => {
    for (const windowMs of FAILURE_WINDOWS_MS) {
      const { attempts, failed } = attemptsSince(facts.nowMs - windowMs, throughput);
      if (failed < Math.max(1, threshold(facts, 'minFailures', queue))) continue;
      if (failed / attempts < threshold(facts, 'failureRate', queue)) continue;
      const share = `${failed.toLocaleString('en')} of ${counted(attempts, 'attempt')}`;
      return [{ kind: 'failureRate', queue, text: `${share} in ${queue} failed within ${duration(windowMs)}.` }];
    }
    return [];
  });
}

export function pausedGroups(facts: ThresholdFacts): AttentionFact[] {
  return [...(facts.groupPauses ?? [])].map(([queue, pauses]) => {
    const forgotten = pauses.find((pause) => isForgotten(facts, queue, pause));
    const text = `${queue} has ${counted(pauses.length, 'paused group')}.`;
    if (forgotten === undefined) return { kind: 'pausedGroups', queue, text };
    const reminder = `A pause without an end began ${duration(facts.nowMs - forgotten.sinceMs)} ago.`;
    return { kind: 'pausedGroups', queue, forgotten: true, text: `${text} ${reminder}` };
  });
}

export function failingSchedules(facts: ThresholdFacts): AttentionFact[] {
  return (facts.failingSchedules ?? [])
    .filter(({ queue, failedInRow }) => failedInRow >= threshold(facts, 'scheduleFailures', queue))
    .map(({ queue, key, failedInRow }) => {
      const runs = failedInRow === 1 ? 'run' : counted(failedInRow, 'run');
      return {
        kind: 'failingSchedule',
        queue,
        key,
        text: `The last ${runs} of the schedule ${key} in ${queue} failed.`,
      };
    });
}

export function recentCrashes({ crashes = [] }: ThresholdFacts): AttentionFact[] {
  if (crashes[0] === undefined) return [];
  const { pid, host } = crashes[0].process;
  const total = crashes.length === 1 ? '' : ` That happened ${crashes.length} times in ${duration(RECENT_CRASH_MS)}.`;
  return [{ kind: 'crash', text: `Process ${pid} on ${host} ended without shutting down.${total}` }];
}

export function slowSyncs(facts: ThresholdFacts): AttentionFact[] {
  const limitMs = threshold(facts, 'syncMs');
  const recent = (facts.syncLatency ?? []).filter(({ atMs }) => facts.nowMs - atMs <= SYNC_WINDOW_MS);
  const slow = recent.filter(({ p50Ms }) => p50Ms >= limitMs);
  // Compares intervals, not syncs: a slow disk completes so few that one fast second would outweigh them.
  if (2 * slow.length < recent.length || sum(slow.map(({ count }) => count)) < SLOW_SYNCS_MIN) return [];
  const maxMs = Math.round(Math.max(...slow.map((point) => point.maxMs)));
  return [{ kind: 'slowSync', text: `Disk syncs are taking ${limitMs} to ${maxMs} ms, and enqueues wait for them.` }];
}

export function lowDisk(facts: ThresholdFacts): AttentionFact[] {
  const { diskFreeBytes = Number.POSITIVE_INFINITY } = facts;
  if (diskFreeBytes >= threshold(facts, 'diskFreeBytes')) return [];
  return [{ kind: 'lowDisk', text: `Only ${Math.floor(diskFreeBytes / 2 ** 20)} MiB are free on the log's disk.` }];
}

/** A worker that is draining an old backlog holds no lease between two claims, so recent attempts count too. */
export function isStalled(queue: QueueSummary, nowMs: number): boolean {
  return isIdle(queue, nowMs) && attemptsSince(nowMs - STALLED_MS, queue.throughput).attempts === 0;
}

export function attemptsSince(
  fromMs: number,
  throughput: QueueSummary['throughput'],
): { attempts: number; failed: number } {
  const first = Math.max(0, Math.ceil((fromMs - throughput.fromMs) / throughput.stepMs));
  const failed = sum(throughput.failed.slice(first));
  return { attempts: failed + sum(throughput.completed.slice(first)), failed };
}

function sum(values: readonly number[]): number {
  return values.reduce((total, value) => total + value, 0);
}
