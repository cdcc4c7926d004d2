import { LIMITS } from '../../bounds.js';
import type { SegmentHeader } from '../format/segment-header.js';
import type { LogExamination } from './log-examination.js';

/** A backup ends with an unused segment that is this many epochs ahead, which identifies it when it is opened. */
export const EPOCHS_SKIPPED = 1000;
/** A log has only two million epochs, so one is skipped per minute for about two weeks, and then one per hour. */
const MINUTES_MAX = 20_000;

/**
 * Returns the counters above which a restored backup continues, or `undefined` for any other log. They grow with the
 * clock, so that a backup that is restored again does not repeat the ids and tokens that it issued the first time.
 */
export function restoredFloors(
  { segments, unused }: LogExamination,
  nowMs: number,
): Pick<SegmentHeader, 'epoch' | 'idFloor'> | undefined {
  const [tail, next] = [segments.at(-1)?.header, unused?.header];
  if (tail === undefined || next === undefined || next.epoch - tail.epoch < EPOCHS_SKIPPED) return undefined;
  const minutes = (nowMs - next.createdAtMs) / 60_000;
  const epochs = Math.floor(Math.min(minutes, MINUTES_MAX + (minutes - MINUTES_MAX) / 60));
  return { epoch: Math.min(next.epoch + epochs, LIMITS.epochMax - EPOCHS_SKIPPED), idFloor: Math.floor(nowMs) * 1000 };
}
