import { useQuery } from '@tanstack/react-query';
import { useLocation, useSearch } from 'wouter';
import { jobsQuery } from '../../api/jobs.js';
import { useFeature } from '../../api/meta.js';
import { overviewQuery } from '../../api/overview.js';
import { Skeleton } from '../../components/feedback/skeleton.js';
import { PageHeader } from '../../components/page-header.js';
import { QueryBoundary } from '../../errors/query-boundary.js';
import { useShortcuts } from '../../keyboard/shortcuts.js';
import { SLOW_REFRESH_MS, useRefresh } from '../../live/refresh.js';
import { QueueFilter } from '../jobs/filter/queue-filter.js';
import { SelectableJobs } from '../jobs/selectable-jobs.js';
import { usePagination, withLoadingState } from '../pagination.js';
import { RedriveButton, useRedriveIfAllowed } from '../redrive/redrive-button.js';
import { redriveText } from '../redrive/redrive-text.js';
import { paramOf, withParams } from '../search-params.js';
import { DeadGroups } from './dead-groups.js';
import { DeadTabs } from './dead-tabs.js';
import { deadText } from './dead-text.js';
import { NoDeadJobs } from './empty-states.js';

const REDRIVE_ALL_KEY = 'R';

/** Lists dead jobs, either grouped by error or individually. */
export function DeadPage() {
  const search = useSearch();
  const queue = paramOf(search, 'queue');
  const grouped = useFeature('deadGroups') && paramOf(search, 'view') !== 'jobs';
  return (
    <>
      <DeadHeader queue={queue} />
      <DeadTabs grouped={grouped} />
      {grouped ? <DeadGroups queue={queue} /> : <DeadJobs queue={queue} />}
    </>
  );
}

function DeadHeader({ queue }: { readonly queue: string | undefined }) {
  const [path, navigate] = useLocation();
  const search = useSearch();
  const queues = useQuery(overviewQuery(useRefresh(SLOW_REFRESH_MS))).data?.queues;
  const total = queues
    ?.filter((known) => queue === undefined || known.name === queue)
    .reduce((sum, known) => sum + known.counts.dead, 0);
  const request = { kind: 'allDead' as const, queue };
  const { redrive } = useRedriveIfAllowed();
  useShortcuts(total === undefined || total === 0 ? {} : { [REDRIVE_ALL_KEY]: () => redrive(request) });
  return (
    <PageHeader title={deadText.title}>
      <QueueFilter
        queues={queues?.map((known) => known.name) ?? []}
        queue={queue}
        onQueue={(next) => navigate(`${path}${withParams(search, { queue: next, cursor: undefined })}`)}
      />
      {total !== undefined && (
        <RedriveButton
          request={request}
          label={redriveText.all(total)}
          disabledReason={total === 0 ? redriveText.none : undefined}
        />
      )}
    </PageHeader>
  );
}

function DeadJobs({ queue }: { readonly queue: string | undefined }) {
  const pagination = usePagination();
  const filter = { state: 'dead' as const, ...(queue === undefined ? {} : { queue }) };
  const dead = useQuery(jobsQuery(filter, pagination.cursor, useRefresh(SLOW_REFRESH_MS)));
  const pages = withLoadingState(pagination, dead.isPlaceholderData);
  return (
    <QueryBoundary key={queue ?? ''} query={dead} loading={<Skeleton rows={12} label={deadText.loading} />}>
      {(response) => (
        <SelectableJobs
          response={response}
          filterKey={queue ?? ''}
          state="dead"
          matching={() => filter}
          label={deadText.title}
          pages={pages}
          empty={<NoDeadJobs queue={queue} />}
          showState={false}
        />
      )}
    </QueryBoundary>
  );
}
