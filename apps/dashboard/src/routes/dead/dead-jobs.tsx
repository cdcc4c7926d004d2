import type { JobFilter } from '@holdfast/contract';
import type { ReactNode } from 'react';
import { Skeleton } from '../../components/feedback/skeleton.js';
import { QueryBoundary } from '../../errors/query-boundary.js';
import { SEARCH_REFRESH_MS, SLOW_REFRESH_MS, useRefresh } from '../../live/refresh.js';
import { useJobSearch } from '../jobs/job-search.js';
import { isSearch } from '../jobs/jobs-view.js';
import { SearchProgress } from '../jobs/search-progress.js';
import { SelectableJobs } from '../jobs/selectable-jobs.js';
import { useJobSelection } from '../jobs/selection/selection.js';
import { usePagination, withLoadingState } from '../pagination.js';
import { deadText } from './dead-text.js';

interface DeadJobsProps {
  readonly scope: Pick<JobFilter, 'queue' | 'text' | 'errorText' | 'flow'>;
  /** Shown above the list, unless it is empty. */
  readonly note?: ReactNode;
  readonly empty: ReactNode;
}

/** Lists dead jobs one by one, with selection and bulk actions. */
export function DeadJobs({ scope, note, empty }: DeadJobsProps) {
  const pagination = usePagination();
  const filter = { state: 'dead' as const, ...scope };
  const filterKey = JSON.stringify(filter);
  const selection = useJobSelection(filterKey);
  const refresh = useRefresh(isSearch(filter) ? SEARCH_REFRESH_MS : SLOW_REFRESH_MS);
  const { first, search } = useJobSearch(filter, pagination.cursor, refresh);
  return (
    <>
      {((search?.response ?? first.data)?.rows.length ?? 0) > 0 && note}
      {search !== undefined && <SearchProgress search={search} />}
      <QueryBoundary key={filterKey} query={first} loading={<Skeleton rows={12} label={deadText.loading} />}>
        {(response) => (
          <SelectableJobs
            response={search?.response ?? response}
            filterKey={filterKey}
            selection={selection}
            revision={search?.response.rows.length}
            state="dead"
            matching={() => filter}
            label={deadText.title}
            pages={withLoadingState(pagination, first.isPlaceholderData)}
            empty={(search?.status ?? 'done') === 'done' && empty}
            showState={false}
          />
        )}
      </QueryBoundary>
    </>
  );
}
