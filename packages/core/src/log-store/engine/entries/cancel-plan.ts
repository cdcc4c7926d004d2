import {
  type Cancellation,
  type CancelNotice,
  DEATHS_NAMESPACE,
  type DeathCopy,
  eventOfCancellation,
  type ListenedEvent,
  listenedUntilMs,
  listenerPrefix,
} from '@holdfast/contract/internal';
import { STATE } from '../../state/jobs/job-state.js';
import type { JobTable } from '../../state/jobs/job-table.js';
import { noticedJob } from './death-notice.js';

/** What a cancellation of waiting jobs leaves for workers. */
export interface CancelPlan {
  readonly notices: { readonly notice: CancelNotice; readonly untilMs: number; readonly copy: DeathCopy | undefined }[];
  /** The expired jobs without a listener, by queue and name. */
  readonly counts: readonly { readonly latest: CancelNotice['job']; readonly count: number }[];
}

/** Whether any worker has recorded a listener for the event, even one that has lapsed. */
export function hasListeners({ entries }: JobTable, event: ListenedEvent): boolean {
  const [first] = entries.namespace(DEATHS_NAMESPACE)?.withPrefix({ prefix: listenerPrefix(event) }) ?? [];
  return first !== undefined;
}

/** Call it before the jobs end, because retention may then delete them. */
export function planCancelNotices(
  { table, storeTag }: { readonly table: JobTable; readonly storeTag: string },
  slots: Iterable<number>,
  cancellation: Cancellation,
  atMs: number,
  readCopy: (slot: number) => DeathCopy | undefined,
): CancelPlan | undefined {
  const isListened = hasListeners(table, eventOfCancellation(cancellation));
  const isCounted = cancellation.by === 'expiry';
  if (!isListened && !isCounted) return undefined;
  const dueAtMsOf = (key: string): number | undefined => {
    const slot = table.entries.namespace(DEATHS_NAMESPACE)?.find(key);
    return slot === undefined ? undefined : table.entries.rows.dueAtMs[slot];
  };
  const notices: CancelPlan['notices'] = [];
  const byLane = new Map<object, { slot: number; count: number }>();
  for (const slot of slots) {
    if (table.columns.state[slot] === STATE.leased) continue;
    const shape = table.shapeOf(slot);
    const untilMs = isListened ? listenedUntilMs(cancellation, shape, atMs, dueAtMsOf) : undefined;
    if (untilMs !== undefined) {
      notices.push({ notice: { job: noticedJob(table, slot, storeTag), cancellation }, untilMs, copy: readCopy(slot) });
    } else if (isCounted) byLane.set(shape.lane, { slot, count: (byLane.get(shape.lane)?.count ?? 0) + 1 });
  }
  const counts = Array.from(byLane.values(), ({ slot, count }) => ({
    latest: noticedJob(table, slot, storeTag),
    count,
  }));
  return { notices, counts };
}
