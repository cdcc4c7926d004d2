import type { Clock, NewJob } from '@holdfast/contract';
import { STORE_LIMITS } from '@holdfast/contract/internal';
import type { PendingChange, StoredSchedule } from '../storage/schedule-table.js';
import { type DueRecord, handleDueTicks, type PreviousJobs, type ScheduleChange } from '../ticks.js';

export type DueSchedule = StoredSchedule & { readonly record: DueRecord };

/** The schedules in one commit. With their notes, they stay within its limit of 1,000 writes. */
export const BATCH_SCHEDULES = 250;
/** After an outage, counting missed ticks takes time, during which the application's event loop is blocked. */
const PLANNING_MS_MAX = 50;
/** Half of a commit's limit, because the records grow by their new outcomes. */
const RECORD_BYTES_MAX = STORE_LIMITS.commitBytesMax / 2;
const RETRY_MS = 60_000;

export interface TickOptions {
  readonly nowMs: number;
  /** In the order of the schedules. */
  readonly previous: readonly PreviousJobs[];
  readonly clock: Clock;
  /** Called for a schedule that this process cannot evaluate, such as one in a time zone that it does not know. */
  readonly onError: (error: unknown, schedule: DueSchedule) => void;
}

/** Decides the ticks of as many schedules as fit in one commit, and at least one. The others stay due. */
export function planBatch(schedules: readonly DueSchedule[], options: TickOptions): PendingChange[] {
  const { clock } = options;
  const startedAtMs = clock.monotonicMs();
  const changes: PendingChange[] = [];
  let jobs = 0;
  let cancels = 0;
  let jobBytes = 0;
  let recordBytes = 0;
  for (const [index, before] of schedules.entries()) {
    const change = changeOf(before, index, options);
    for (const job of change.jobs ?? []) {
      jobs++;
      jobBytes += sizeBound(job);
    }
    recordBytes += before.bytes;
    cancels += change.cancel?.length ?? 0;
    const jobsFit = jobs <= STORE_LIMITS.enqueueJobsMax && jobBytes <= STORE_LIMITS.enqueueBytesMax;
    if (index > 0 && (!jobsFit || cancels > STORE_LIMITS.entriesMax || recordBytes > RECORD_BYTES_MAX)) break;
    changes.push({ ...change, before });
    if (clock.monotonicMs() - startedAtMs > PLANNING_MS_MAX) break;
  }
  return changes;
}

function changeOf(schedule: DueSchedule, index: number, { nowMs, previous, onError }: TickOptions): ScheduleChange {
  try {
    return handleDueTicks(schedule.record, nowMs, previous[index]!);
  } catch (error) {
    onError(error, schedule);
    // The tick stays due, but steps aside so that it does not hold up other schedules.
    return { record: { ...schedule.record, delayed: { untilMs: nowMs + RETRY_MS } } };
  }
}

/** A UTF-16 unit takes at most three bytes. */
function sizeBound({ payload, headers = {} }: NewJob): number {
  return 3 * Object.entries(headers).reduce((sum, [name, value]) => sum + name.length + value.length, payload.length);
}
