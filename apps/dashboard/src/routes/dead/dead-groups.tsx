import type { ShownDeadGroup } from '@holdfast/contract';
import { useQuery } from '@tanstack/react-query';
import { type DeadGroupsFilter, deadGroupsQuery } from '../../api/dead-groups.js';
import { PAGE_ROWS } from '../../api/jobs.js';
import { EmptyState } from '../../components/feedback/empty-state.js';
import { Skeleton } from '../../components/feedback/skeleton.js';
import { Age } from '../../components/text/relative-time.js';
import { QueryBoundary } from '../../errors/query-boundary.js';
import { SLOW_REFRESH_MS, useRefresh } from '../../live/refresh.js';
import type { GroupKind } from '../error-groups/error-group.js';
import { SampleJobs } from '../error-groups/error-group-details.js';
import { ErrorGroupTable } from '../error-groups/error-group-table.js';
import { Property, Timestamp } from '../job-detail/job-properties.js';
import { token } from '../jobs/filter/filter-tokens.js';
import { formatJobsView } from '../jobs/jobs-view.js';
import { Pager, pagerText } from '../pager.js';
import { usePagination, withLoadingState } from '../pagination.js';
import { deadText } from './dead-text.js';
import { NoDeadJobs } from './empty-states.js';

export interface DeadFilter {
  readonly queue: string | undefined;
  readonly text: string | undefined;
}

export function groupsFilter({ queue, text }: DeadFilter): DeadGroupsFilter {
  return { ...(queue === undefined ? {} : { queue }), ...(text === undefined ? {} : { text }) };
}

/** Dead jobs grouped by error. An outage usually produces many dead jobs but only a few distinct errors. */
export function DeadGroups({ queue, text }: DeadFilter) {
  const pagination = usePagination();
  const filter = groupsFilter({ queue, text });
  const groups = useQuery(deadGroupsQuery(filter, pagination.cursor, useRefresh(SLOW_REFRESH_MS)));
  const pages = withLoadingState(pagination, groups.isPlaceholderData);
  return (
    <QueryBoundary
      key={JSON.stringify(filter)}
      query={groups}
      loading={<Skeleton rows={8} label={deadText.groupsLoading} />}
    >
      {(response) => (
        <>
          <ErrorGroupTable
            groups={response.groups}
            kind={deadKind(queue)}
            listKey={JSON.stringify([queue, text !== undefined, pages.cursor, pages.isLoading])}
            empty={
              pages.cursor === undefined ? <NoDeadJobs queue={queue} /> : <EmptyState title={pagerText.emptyPage} />
            }
          />
          {(response.next !== undefined || pages.cursor !== undefined) && (
            <Pager
              pages={pages}
              rows={response.groups.length}
              pageRows={PAGE_ROWS}
              next={response.next}
              total={response.total}
            />
          )}
        </>
      )}
    </QueryBoundary>
  );
}

function deadKind(queue: string | undefined): GroupKind<ShownDeadGroup> {
  const scope = { state: 'dead' as const, ...(queue !== undefined && { queue }) };
  return {
    timeTitle: deadText.lastFailure,
    time: ({ lastDeadAtMs }) => (
      <>
        <Age atMs={lastDeadAtMs} /> {deadText.ago}
      </>
    ),
    properties: ({ count, firstDeadAtMs, samples }) => (
      <>
        {count > 1 && (
          <Property label={deadText.since}>
            <Timestamp atMs={firstDeadAtMs} />
          </Property>
        )}
        {samples.length > 0 && (
          <Property label={deadText.samples}>
            <SampleJobs ids={samples} />
          </Property>
        )}
      </>
    ),
    action: 'redrive',
    actionLabel: deadText.redriveAll,
    shortLabel: deadText.redrive,
    disabledReason: ({ errorClass }) => (errorClass === 'DependencyDead' ? deadText.retryCause : undefined),
    filterOf: ({ fingerprint }) => ({ ...scope, errorFingerprint: fingerprint }),
    hrefOf: ({ fingerprint }) => `/jobs${formatJobsView({ ...scope, q: token('cause', fingerprint) })}`,
  };
}
