import type { Clock, JobFilter, JobStore, JobsQuery } from '@holdfast/contract';
import { checkedFilter } from '@holdfast/contract/internal';
import { filterContextOf, jobIdOf, knownName, parseFilter } from '@holdfast/contract/internal/filter';
import { OperatorError } from '../operator-error.js';
import type { Redaction } from '../redaction/redaction.js';
import type { EnqueueTargets } from './enqueue-targets.js';

export type FilterQuery = Omit<JobsQuery, 'limit' | 'cursor' | 'scanMax' | 'preview' | 'sort' | 'dueAfter'>;

/** Builds a validated filter from search parameters. Run it on the store that `withFullSearch` returns. */
export class JobFilters {
  readonly #store: JobStore;
  readonly #redaction: Redaction;
  readonly #targets: EnqueueTargets;
  readonly #clock: Pick<Clock, 'now'>;

  constructor(store: JobStore, redaction: Redaction, targets: EnqueueTargets, clock: Pick<Clock, 'now'>) {
    this.#store = store;
    this.#redaction = redaction;
    this.#targets = targets;
    this.#clock = clock;
  }

  /**
   * Combines `q` with the other filter parameters. Relative times become absolute.
   * @throws OperatorError if any part is invalid: the rest alone would match more jobs than were meant.
   */
  async fromQuery({ q, tz, ...parameters }: FilterQuery): Promise<JobFilter> {
    const nowMs = this.#clock.now();
    const known = q === undefined && parameters.queue === undefined ? {} : await this.#knownNames(q ?? '');
    const context = { ...known, nowMs, timeZone: tz };
    const { filter, problems } = parseFilter(q ?? '', context, filterOf(parameters, context));
    if (problems.length > 0) {
      const field = problems[0]?.token === tz ? 'tz' : 'q';
      throw new OperatorError('FILTER_INVALID', problems.map(({ message }) => message).join(' '), field);
    }
    this.check(filter, parameters.payloadPath === undefined ? `payload.${filter.payload?.path}` : 'payloadPath');
    const { step, operation, retrying, upcoming, ...ofStore } = filter;
    const kind = { ...(retrying && { retrying }), ...(upcoming && { upcoming }) };
    return { ...checkedFilter(ofStore), ...(step !== undefined && { step }), ...(operation && { operation }), ...kind };
  }

  /**
   * @param pathField the name of the payload path in the request, for error messages
   * @throws OperatorError if the filter reads a redacted field, or has a condition that the store would ignore.
   */
  check(filter: JobFilter, pathField: string): void {
    const { payload } = filter;
    if (payload !== undefined && this.#redaction.hides(payload.path)) {
      const detail = `${pathField} refers to a field that may be redacted, so it cannot be searched.`;
      throw new OperatorError('FIELD_REDACTED', detail, pathField);
    }
  }

  /** A registered queue is known before its first job reaches the store. */
  async #knownNames(text: string): ReturnType<typeof filterContextOf> {
    const known = await filterContextOf(this.#store, text);
    const registered = this.#targets.list().map(({ queue }) => queue);
    return { ...known, queues: [...new Set([...(known.queues ?? []), ...registered])] };
  }
}

function filterOf(
  { queue, id, payloadPath, payloadValue = '', olderThanMs, ...plain }: Omit<FilterQuery, 'q' | 'tz'>,
  { queues = [], nowMs }: { readonly queues?: readonly string[] | undefined; readonly nowMs: number },
): JobFilter {
  const beforeMs = Math.min(plain.enqueuedBeforeMs ?? Number.POSITIVE_INFINITY, nowMs - (olderThanMs ?? 0));
  return {
    ...plain,
    ...(queue === undefined ? {} : { queue: knownName(queue, queues) ?? queue }),
    ...(id === undefined ? {} : { id: jobIdOf(id) }),
    ...(payloadPath === undefined ? {} : { payload: { path: payloadPath, value: payloadValue } }),
    ...(olderThanMs === undefined ? {} : { enqueuedBeforeMs: Math.max(0, beforeMs) }),
  };
}
