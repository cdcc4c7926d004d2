import type { HistoryPoint, HistoryResponse } from '@holdfast/contract';
import { gapsOf, startOf } from '../charts/series.js';

const MINUTE_MS = 60_000;

export function axisOf({ fromMs, stepMs, points }: HistoryResponse) {
  // A period in the future can have no points.
  const drawn = points.length === 0 ? [null] : points;
  return { fromMs, stepMs, length: drawn.length, gaps: gapsOf({ fromMs, stepMs }, drawn) };
}

/** One value per interval, or `null` where it was not recorded. */
export function valuesOf(
  history: HistoryResponse | undefined,
  read: (point: HistoryPoint, index: number) => number | undefined,
): (number | null)[] {
  return history?.points.map((point, index) => (point && read(point, index)) ?? null) ?? [];
}

/** Without data, the totals are unknown, although the response reports zero. */
export function hasData(history: HistoryResponse | undefined): boolean {
  return history?.points.some((point) => point !== null) ?? false;
}

/**
 * For charts of anything but throughput. In shorter steps, these measurements are in the first point of each minute.
 */
export function byMinute(history: HistoryResponse): HistoryResponse {
  if (history.stepMs >= MINUTE_MS) return history;
  const fromMs = history.fromMs - (history.fromMs % MINUTE_MS);
  const points: (HistoryPoint | null)[] = [];
  for (const [index, point] of history.points.entries()) {
    points[Math.floor((startOf(history, index) - fromMs) / MINUTE_MS)] ??= point;
  }
  return { ...history, fromMs, stepMs: MINUTE_MS, points };
}
