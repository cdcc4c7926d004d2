import type { Period } from '../charts/series.js';
import { formatClock, formatDay, formatMinute } from '../format/time.js';

const MINUTE_MS = 60_000;
const HOUR_MS = 60 * MINUTE_MS;
const DAY_MS = 24 * HOUR_MS;

/** Ranges that end now. */
export const PRESETS = [
  { key: '10m', lengthMs: 10 * MINUTE_MS, label: '10 min', name: 'last 10 minutes' },
  { key: '1h', lengthMs: HOUR_MS, label: '1 h', name: 'last hour' },
  { key: '6h', lengthMs: 6 * HOUR_MS, label: '6 h', name: 'last 6 hours' },
  { key: '24h', lengthMs: DAY_MS, label: '24 h', name: 'last 24 hours' },
  { key: '7d', lengthMs: 7 * DAY_MS, label: '7 d', name: 'last 7 days' },
  { key: '30d', lengthMs: 30 * DAY_MS, label: '30 d', name: 'last 30 days' },
] as const;

export const DEFAULT_RANGE = PRESETS[1];

const NO_PARAMS = { range: undefined, from: undefined, to: undefined };

/** A preset, or the fixed period of a zoom. */
export type TimeRange = (typeof PRESETS)[number] | Period;

export function isZoomed(range: TimeRange): range is Period {
  return 'fromMs' in range;
}

/** Reads `range`, or `from` and `to`. If they are invalid, returns the default range with the reason. */
export function parseTimeRange(search: string): { readonly range: TimeRange; readonly problem?: string } {
  const { from, to, range: key } = Object.fromEntries(new URLSearchParams(search));
  const invalid = (problem: string) => ({ range: DEFAULT_RANGE, problem });
  if (!from && !to) {
    const range = key ? PRESETS.find((preset) => preset.key === key) : DEFAULT_RANGE;
    if (range !== undefined) return { range };
    return invalid(`"range" must be one of ${PRESETS.map((preset) => preset.key).join(', ')}, but received "${key}".`);
  }
  if (key) return invalid('Use either "range" or "from" and "to", not both.');
  const [fromMs, toMs] = [instantOf(from), instantOf(to)];
  if (fromMs === undefined || toMs === undefined)
    return invalid('"from" and "to" must both be times such as 2026-11-29T22:00Z.');
  return fromMs < toMs ? { range: { fromMs, toMs } } : invalid('"from" must be before "to".');
}

/** Requires a time zone, so that a link means the same to everyone. */
function instantOf(text = ''): number | undefined {
  const atMs = Date.parse(text);
  return /^\d{4}-\d\d-\d\dT[\d:.]+(Z|[+-]\d\d:\d\d)$/.test(text) && atMs >= 0 ? atMs : undefined;
}

export function formatInstant(atMs: number): string {
  return new Date(atMs).toISOString().replace('.000', '');
}

/** The URL parameters of a range. Those that it does not use are `undefined`. */
export function rangeParams(range: TimeRange): Record<string, string | undefined> {
  if (isZoomed(range)) return { ...NO_PARAMS, from: formatInstant(range.fromMs), to: formatInstant(range.toMs) };
  return range === DEFAULT_RANGE ? NO_PARAMS : { ...NO_PARAMS, range: range.key };
}

export function periodAt(range: TimeRange, nowMs: number): Period {
  return isZoomed(range) ? range : { fromMs: nowMs - range.lengthMs, toMs: nowMs };
}

/** `last 24 hours`, or `29 Nov, 22:00 – 23:30`. */
export function describeRange(range: TimeRange): string {
  if (!isZoomed(range)) return range.name;
  const { fromMs, toMs } = range;
  const time = fromMs % MINUTE_MS === 0 && toMs % MINUTE_MS === 0 ? formatMinute : formatClock;
  const lastDay = formatDay(fromMs) === formatDay(toMs) ? '' : `${formatDay(toMs)}, `;
  return `${formatDay(fromMs)}, ${time(fromMs)} – ${lastDay}${time(toMs)}`;
}
