import type { Clock, JobFilter, JobStore } from '@holdfast/contract';
import { filterContextOf, jobIdOf, knownName, parseFilter } from '@holdfast/contract/filter';
import { checkedFilter, supportsLimits } from '@holdfast/contract/rules';
import { Inject, Injectable } from '@nestjs/common';
import { HOLDFAST_STORE } from '../../holdfast.tokens.js';
import { ADMIN_CLOCK } from '../admin-clock.js';
import { EnqueueTargets } from '../enqueue/enqueue-targets.js';
import { ApiError, unsupported } from '../http/api-error.js';
import type { FilterQuery } from '../http/request-schema.js';
import { Redaction, rejectRedactedPath } from '../redaction/redaction.js';

/** Builds a validated filter from request parameters. Run the filter on `REDACTED_SEARCH_STORE`. */
@Injectable()
export class JobFilters {
  readonly #store: JobStore;
  readonly #redaction: Redaction;
  readonly #targets: EnqueueTargets;
  readonly #clock: Pick<Clock, 'now'>;

  constructor(
    @Inject(HOLDFAST_STORE) store: JobStore,
    redaction: Redaction,
    targets: EnqueueTargets,
    @Inject(ADMIN_CLOCK) clock: Pick<Clock, 'now'>,
  ) {
    this.#store = store;
    this.#redaction = redaction;
    this.#targets = targets;
    this.#clock = clock;
  }

  /**
   * Combines `q` with the other filter parameters. Relative times become absolute.
   * @throws ApiError if any part is invalid: the rest alone would match more jobs than were meant.
   */
  async fromQuery({ q, tz, ...parameters }: FilterQuery): Promise<JobFilter> {
    const nowMs = this.#clock.now();
    const known = q === undefined && parameters.queue === undefined ? {} : await this.#knownNames(q ?? '');
    const context = { ...known, nowMs, timeZone: tz };
    const { filter, problems } = parseFilter(q ?? '', context, filterOf(parameters, context));
    if (problems.length > 0) {
      const field = problems[0]?.token === tz ? 'tz' : 'q';
      throw new ApiError(400, 'FILTER_INVALID', problems.map(({ message }) => message).join(' '), field);
    }
    this.check(filter, parameters.payloadPath === undefined ? `payload.${filter.payload?.path}` : 'payloadPath');
    return checkedFilter(filter);
  }

  /**
   * @param pathField the name of the payload path in the request, for error messages
   * @throws ApiError if the filter reads a redacted field, or has a condition that the store would ignore.
   */
  check({ payload, text, group }: JobFilter, pathField: string): void {
    if (payload !== undefined) rejectRedactedPath(this.#redaction, payload.path, pathField);
    if (text !== undefined && this.#store.capabilities.searchesText !== true) throw unsupported('text search');
    if (group !== undefined && !supportsLimits(this.#store)) throw unsupported('filtering by group');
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
