import type { ScheduleTiming } from '@holdfast/contract';
import { isoTime } from '../../../format/time.js';
import { formatScheduleTime } from '../timing-text.js';

export function ScheduleTime({ atMs, timing }: { readonly atMs: number; readonly timing: ScheduleTiming }) {
  return <time dateTime={isoTime(atMs)}>{formatScheduleTime(atMs, timing)}</time>;
}
