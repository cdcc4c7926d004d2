import type { JobFilter, RetryGroup, RetryGroupsResponse } from '@holdfast/contract';
import { useQuery } from '@tanstack/react-query';
import type { ReactNode } from 'react';
import type { JobsFilter } from '../../api/jobs.js';
import { joinedGroups, retryGroupScanQuery, retryGroupsQuery } from '../../api/retry-groups.js';
import { Skeleton } from '../../components/feedback/skeleton.js';
import { QueryBoundary } from '../../errors/query-boundary.js';
import { SEARCH_REFRESH_MS, useRefresh } from '../../live/refresh.js';
import type { ErrorGroup, GroupKind } from '../error-groups/error-group.js';
import { SampleJobs } from '../error-groups/error-group-details.js';
import { ErrorGroupTable } from '../error-groups/error-group-table.js';
import { Property } from '../job-detail/job-properties.js';
import { DueTime } from './due-time.js';
import { token } from './filter/filter-tokens.js';
import styles from './jobs-page.module.css';
import { jobsText } from './jobs-text.js';
import { formatJobsView, type JobsView, withFilter } from './jobs-view.js';
import { ScanProgress } from './search-progress.js';
import { useScan } from './use-scan.js';

const text = jobsText.retries;

type Group = RetryGroup & ErrorGroup;

interface RetryGroupsProps {
  readonly view: JobsView;
  readonly query: JobsFilter;
  /** The number of jobs to count, if it is known. */
  readonly total: number | undefined;
  readonly empty: ReactNode;
}

/** The retrying jobs of a view, grouped by error. A count that takes several requests is not refreshed periodically. */
export function RetryGroups({ view, query, total, empty }: RetryGroupsProps) {
  const isLong = (response: RetryGroupsResponse | undefined) => response?.next !== undefined;
  const options = retryGroupsQuery(query, useRefresh(SEARCH_REFRESH_MS));
  const first = useQuery({ ...options, enabled: ({ state }) => !isLong(state.data) });
  const name = JSON.stringify(query);
  const long = useScan(name, isLong(first.data) ? first.data : undefined, (run) => retryGroupScanQuery(query, run));
  return (
    <QueryBoundary key={name} query={first} loading={<Skeleton rows={8} label={text.loading} />}>
      {(response) => {
        const batches = long?.batches ?? [response];
        const groups = joinedGroups(batches).map(asErrorGroup);
        const jobs = batches.reduce((sum, batch) => sum + batch.jobs, 0);
        const others = groups.reduce((left, { count }) => left - count, jobs);
        const isDone = (long?.scan.status ?? 'done') === 'done';
        return (
          <>
            {long && (
              <ScanProgress scan={long.scan} scanned={jobs} total={isDone ? undefined : total}>
                {text.counted(jobs, isDone ? undefined : total)}
              </ScanProgress>
            )}
            <ErrorGroupTable
              groups={groups}
              kind={retryKind(view, response.filter)}
              listKey={JSON.stringify([name, batches.length])}
              empty={isDone && empty}
            />
            {others > 0 && <p className={styles.note}>{text.others(others)}</p>}
          </>
        );
      }}
    </QueryBoundary>
  );
}

function asErrorGroup(group: RetryGroup): Group {
  return { ...group, example: { ...group.example, representative: true } };
}

function retryKind(view: JobsView, filter: JobFilter): GroupKind<Group> {
  return {
    timeTitle: text.nextAttempt,
    time: ({ nextAttemptAtMs }) => <DueTime atMs={nextAttemptAtMs} />,
    properties: ({ example }) => (
      <Property label={text.example}>
        <SampleJobs ids={[example.id]} />
      </Property>
    ),
    action: 'runNow',
    actionLabel: text.runNow,
    filterOf: ({ fingerprint }) => ({ ...filter, errorFingerprint: fingerprint }),
    hrefOf({ fingerprint }) {
      // In front, where it cannot become part of a phrase.
      const q = `${token('cause', fingerprint)} ${view.q ?? ''}`.trim();
      return `/jobs${formatJobsView(withFilter(view, { q, view: undefined, sort: undefined }))}`;
    },
  };
}
