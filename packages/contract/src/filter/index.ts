// Internal: only for Holdfast's own packages. Any release can change these names.

/** The filter language and the texts that the dashboard, the admin API and the CLI share. They run in browsers too. */
export { cancellationOf, cancellationText, STEPS_ACTOR } from '../cancellation.js';
export { byDueTime, type DuePosition, formatDuePosition, parseDuePosition } from '../due-order.js';
export { formatDuration } from '../format-duration.js';
export { detailTexts, endText, LAST_CHANCE_TEXT, LEVEL_TEXTS } from '../job-sentences.js';
export { retryLimitOf } from '../retry-limits.js';
export { clausesOf } from './clauses.js';
export type { FilterContext } from './keys.js';
export { nearMiss } from './near-miss.js';
export { type FilterProblem, type ParsedFilter, parseFilter } from './parse-filter.js';
export { filterContextOf } from './store-context.js';
export { filterToken, type Term, termsOf } from './terms.js';
export { isTimeZone, periodOf } from './times.js';
export { durationMs, jobIdOf, knownName, stateOf } from './values.js';
