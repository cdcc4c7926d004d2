import type { JobFilter, JobRow, JobsQuery, RetryGroupsResponse } from '@holdfast/contract';
import { errorKind, readPages } from '@holdfast/contract/internal';
import type { FilterQuery } from '../checks/job-filters.js';
import { labelOf } from '../redaction/error-groups.js';
import { boundedSearch } from '../search/bounded-search.js';
import { retryGroups } from '../search/retry-groups.js';
import { type JobListParts, PAGE_ROWS_DEFAULT, shownRows } from './job-list.js';

/** Lists the groups of retrying jobs, with redacted errors. */
export class RetryGroupReader {
  readonly #parts: JobListParts;

  constructor(parts: JobListParts) {
    this.#parts = parts;
  }

  async list(
    { cursor, ...wanted }: FilterQuery & Pick<JobsQuery, 'cursor'>,
    signal?: AbortSignal,
  ): Promise<Omit<RetryGroupsResponse, 'serverTimeMs'>> {
    const filter = await this.#parts.filters.fromQuery({ state: 'scheduled', ...wanted, retrying: true });
    const { searchable, isOver } = boundedSearch(this.#parts, filter, signal);
    const shown = (rows: readonly JobRow[]) => shownRows(this.#parts, rows);
    const found = await retryGroups(searchable, filter, { limit: PAGE_ROWS_DEFAULT, cursor, shown }, isOver);
    return { ...found, filter };
  }

  /** The class and message pattern of the group that the filter names, or `undefined` if it has no jobs. */
  async label(filter: JobFilter): Promise<string | undefined> {
    for await (const { rows } of readPages((page) => this.#parts.searchable.browse(filter, { ...page, limit: 1 }))) {
      const error = (await shownRows(this.#parts, rows))[0]?.lastError;
      if (error !== undefined) return labelOf(errorKind(error));
    }
    return undefined;
  }
}
