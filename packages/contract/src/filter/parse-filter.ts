import type { JobFilter } from '../job-selection.js';
import { clausesOf } from './clauses.js';
import type { FilterContext } from './keys.js';
import { isTimeZone } from './times.js';

export interface FilterProblem {
  /** The part of the text that is wrong. */
  readonly token: string;
  /** A complete sentence that names the cause. */
  readonly message: string;
}

export interface ParsedFilter {
  /** Must not be used if there are problems: without the invalid terms it matches more jobs than were meant. */
  readonly filter: JobFilter;
  readonly problems: readonly FilterProblem[];
}

const RANGES = [
  ['enqueuedFromMs', 'enqueuedBeforeMs'],
  ['updatedFromMs', 'updatedBeforeMs'],
] as const;

/**
 * Parses a filter such as `dead queue:webhooks error:hook was removed age:<5 min`. A job must match every term.
 * @param given conditions from elsewhere, such as other query parameters, which the text may narrow but not contradict
 */
export function parseFilter(text: string, context: FilterContext, given: JobFilter = {}): ParsedFilter {
  const { timeZone } = context;
  if (timeZone !== undefined && !isTimeZone(timeZone)) {
    const message = `Unknown time zone "${timeZone}". Use an IANA name such as Europe/Berlin or UTC.`;
    return { filter: given, problems: [{ token: timeZone, message }] };
  }
  let filter = given;
  const problems: FilterProblem[] = [];
  for (const { source, meaning } of clausesOf(text, context)) {
    const next = typeof meaning === 'string' ? meaning : narrowed(filter, meaning, source);
    if (typeof next === 'string') problems.push({ token: source, message: next });
    else filter = next;
  }
  return { filter, problems };
}

/** Bounds are intersected. Any other field holds one value, so a second value is an error instead of replacing it. */
function narrowed(filter: JobFilter, added: JobFilter, source: string): JobFilter | string {
  const fields: Record<string, unknown> = { ...filter };
  for (const [field, value] of Object.entries(added)) {
    const earlier = fields[field] ?? value;
    if (typeof value === 'number') {
      fields[field] = (/(Before|Max)Ms$/.test(field) ? Math.min : Math.max)(Number(earlier), value);
    } else if (JSON.stringify(earlier) === JSON.stringify(value)) {
      fields[field] = value;
    } else {
      return `"${source}" conflicts with ${JSON.stringify(earlier)}. A filter can have only one ${nounOf(field)}.`;
    }
  }
  const next: JobFilter = fields;
  const isDuration = (added.durationMinMs ?? added.durationMaxMs) !== undefined;
  if (isDuration && (next.durationMinMs ?? 0) > (next.durationMaxMs ?? Number.POSITIVE_INFINITY)) {
    return `"${source}" makes the range of durations empty, so no job can match.`;
  }
  const isEmpty = RANGES.some(([from, before]) => (next[from] ?? -1) >= (next[before] ?? Number.POSITIVE_INFINITY));
  return isEmpty ? `"${source}" makes the time range empty: it must end after it starts.` : next;
}

function nounOf(field: string): string {
  return field === 'payload' ? 'payload field' : field.replace(/[A-Z]/, (letter) => ` ${letter.toLowerCase()}`);
}
