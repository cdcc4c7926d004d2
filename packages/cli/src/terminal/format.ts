import type { JobState } from '@holdfast/contract';
import { formatDuration } from '@holdfast/contract/internal';
import type { LiveOwner } from '@holdfast/core/internal/log-tools';

const UNITS = ['KiB', 'MiB', 'GiB', 'TiB'];

export function countText(count: number): string {
  return count.toLocaleString('en-US');
}

/** `1 job`, `2 jobs`. */
export function counted(count: number, one: string, many = `${one}s`): string {
  return `${countText(count)} ${count === 1 ? one : many}`;
}

export function bytesText(bytes: number): string {
  if (bytes < 1024) return counted(bytes, 'byte');
  let value = bytes;
  let unit = '';
  for (const next of UNITS) {
    if (value < 1024) break;
    value /= 1024;
    unit = next;
  }
  return `${value.toFixed(1)} ${unit}`;
}

/** `3`, or `3 to 7`. */
export function rangeText(first: number, last: number): string {
  return first === last ? countText(first) : `${countText(first)} to ${countText(last)}`;
}

/** Formats a configured duration: `15 min`, or `1 h 30 min`. */
export function exactDuration(ms: number): string {
  return formatDuration(ms, { precision: 'exact' });
}

/** Keys are quoted, because they can contain any character. */
export function entryName({ namespace, key }: { readonly namespace: string; readonly key: string }): string {
  return `${JSON.stringify(key)} in ${namespace}`;
}

/** `12 ready, 3 dead`, omitting zeros. */
export function countsText(counts: Readonly<Record<JobState, number>>): string {
  const parts = Object.entries(counts)
    .filter(([, count]) => count > 0)
    .map(([state, count]) => `${countText(count)} ${state}`);
  return parts.length === 0 ? 'none' : parts.join(', ');
}

export function ownerText({ certainty, pid }: LiveOwner): string {
  const process = pid === undefined ? 'another process' : `process ${pid}`;
  return certainty === 'sure' ? `${process} has it open` : `${process} seems to have it open`;
}
