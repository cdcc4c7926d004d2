import { REDACTED } from './redact-json.js';

export type Span = readonly [start: number, end: number];

/**
 * Finds the parts of `text` that are missing from `shown`, its redacted form. If a visible part also occurs inside a
 * secret, a span can be misplaced, but the text between the spans is always one that `shown` has.
 */
export function maskedSpans(text: string, shown: string): Span[] {
  if (text === shown) return [];
  const [first = '', ...others] = shown.split(REDACTED);
  const spans: Span[] = [];
  let end = text.startsWith(first) ? first.length : 0;
  for (const [index, visible] of others.entries()) {
    const isSuffix = index === others.length - 1 && text.endsWith(visible);
    const start = isSuffix ? text.length - visible.length : text.indexOf(visible, end + 1);
    if (start < end) break;
    spans.push([end, start]);
    end = start + visible.length;
  }
  return end < text.length ? [...spans, [end, text.length]] : spans;
}

/** Replaces each run of touching spans with one placeholder. */
export function withoutSpans(text: string, spans: readonly Span[]): string {
  let shown = '';
  let hiddenTo = -1;
  for (const [start, end] of spans.toSorted(([one], [other]) => one - other)) {
    if (start > hiddenTo) shown += text.slice(Math.max(0, hiddenTo), start) + REDACTED;
    hiddenTo = Math.max(hiddenTo, end);
  }
  return shown + text.slice(Math.max(0, hiddenTo));
}
