import { useQuery } from '@tanstack/react-query';
import { useLocation, useSearch } from 'wouter';
import { PAGE_ROWS } from '../../../api/jobs.js';
import { useQueueNames } from '../../../api/overview.js';
import { type SchedulesFilter, schedulesQuery } from '../../../api/schedules.js';
import table from '../../../components/data/table.module.css';
import { EmptyState } from '../../../components/feedback/empty-state.js';
import { Skeleton } from '../../../components/feedback/skeleton.js';
import { PageHeader } from '../../../components/page-header.js';
import { ScrollRegion } from '../../../components/scroll-region.js';
import { QueryBoundary } from '../../../errors/query-boundary.js';
import { SLOW_REFRESH_MS, useRefresh } from '../../../live/refresh.js';
import { QueueFilter } from '../../jobs/filter/queue-filter.js';
import { Pager, pagerText } from '../../pager.js';
import { usePagination, withLoadingState } from '../../pagination.js';
import { SearchField } from '../../search-field.js';
import { paramOf, withParams } from '../../search-params.js';
import { ViewTabs } from '../../view-tabs.js';
import { ScheduleTable } from './schedule-table.js';
import styles from './schedules.module.css';
import { firstScheduleCode, schedulesText as text } from './schedules-text.js';

/** Lists the schedules of all queues, a page at a time. */
export default function SchedulesPage() {
  const filter = filterOf(useSearch());
  const pagination = usePagination();
  const list = useQuery(schedulesQuery(filter, pagination.cursor, useRefresh(SLOW_REFRESH_MS)));
  const pages = withLoadingState(pagination, list.isPlaceholderData);
  const views = [
    { view: undefined, label: text.all },
    { view: 'warnings', label: text.withWarnings },
  ];
  return (
    <>
      <PageHeader title={text.title}>
        <Filters filter={filter} listedQueues={list.data?.schedules.map(({ queue }) => queue) ?? []} />
      </PageHeader>
      <ViewTabs label={text.views} views={views} current={filter.warnings ? 'warnings' : undefined} />
      <QueryBoundary key={JSON.stringify(filter)} query={list} loading={<Skeleton rows={12} label={text.loading} />}>
        {({ schedules, next, total }) =>
          schedules.length === 0 && pages.number === 1 ? (
            <div className={table.frame}>
              <NoSchedules filter={filter} />
            </div>
          ) : (
            <>
              <div className={table.frame}>
                {schedules.length === 0 ? (
                  <EmptyState title={pagerText.emptyPage} />
                ) : (
                  <ScheduleTable rows={schedules} />
                )}
              </div>
              <Pager pages={pages} rows={schedules.length} pageRows={PAGE_ROWS} next={next} total={total} />
            </>
          )
        }
      </QueryBoundary>
    </>
  );
}

/** Schedules are stored in order of queue and key, so a key prefix applies only within a queue. */
function filterOf(search: string): SchedulesFilter {
  const queue = paramOf(search, 'queue');
  const keyPrefix = queue === undefined ? undefined : paramOf(search, 'q');
  return { queue, keyPrefix, warnings: paramOf(search, 'view') === 'warnings' };
}

interface FiltersProps {
  readonly filter: SchedulesFilter;
  /** Offered too, because the overview does not know a queue until it has had a job. */
  readonly listedQueues: readonly string[];
}

function Filters({ filter: { queue, keyPrefix }, listedQueues }: FiltersProps) {
  const [path, navigate] = useLocation();
  const search = useSearch();
  const known = useQueueNames();
  const choose = (next: string | undefined) =>
    navigate(`${path}${withParams(search, { queue: next, q: next && keyPrefix, cursor: undefined })}`);
  return (
    <>
      <QueueFilter queues={[...new Set([...known, ...listedQueues])].toSorted()} queue={queue} onQueue={choose} />
      <SearchField
        text={keyPrefix}
        label={text.keyLabel}
        placeholder={queue === undefined ? text.keyNeedsQueue : text.keyLabel}
        disabled={queue === undefined}
      />
    </>
  );
}

function NoSchedules({ filter }: { readonly filter: SchedulesFilter }) {
  if (filter.keyPrefix !== undefined) return <EmptyState title={text.noMatch}>{text.noMatchNote}</EmptyState>;
  if (filter.warnings) return <EmptyState title={text.noWarnings}>{text.noWarningsNote}</EmptyState>;
  return (
    <EmptyState title={filter.queue === undefined ? text.empty : text.noneInQueue}>
      <p>{text.emptyNote}</p>
      <ScrollRegion className={styles.code} label={text.example}>
        <pre>{firstScheduleCode}</pre>
      </ScrollRegion>
    </EmptyState>
  );
}
