import type { JobFilter } from '@holdfast/contract';
import { useRef } from 'react';
import { Link, useLocation, useSearch } from 'wouter';
import type { JobsFilter } from '../../api/jobs.js';
import { useQueueNames } from '../../api/overview.js';
import { ApiProblem } from '../../api/problem.js';
import { EmptyState } from '../../components/feedback/empty-state.js';
import { Skeleton } from '../../components/feedback/skeleton.js';
import { PageHeader } from '../../components/page-header.js';
import { QueryBoundary } from '../../errors/query-boundary.js';
import { visibleText } from '../../format/untrusted-text.js';
import { useShortcuts } from '../../keyboard/shortcuts.js';
import { SEARCH_REFRESH_MS, SLOW_REFRESH_MS, useRefresh } from '../../live/refresh.js';
import { useSetting } from '../../settings/stored-setting.js';
import { timeZoneSetting } from '../../settings/time-zone.js';
import { EnqueueButton } from '../enqueue/enqueue-button.js';
import { JobFileButtons } from '../job-files/job-file-buttons.js';
import { usePagination, withLoadingState } from '../pagination.js';
import { FilterBar } from './filter/filter-bar.js';
import { summaryOf } from './filter/filter-summary.js';
import { StateTabs } from './filter/state-tabs.js';
import { type LongSearch, useJobSearch } from './job-search.js';
import { jobsText } from './jobs-text.js';
import { filterText, formatJobsView, type JobsView, parseJobsView, withFilter, withFilterText } from './jobs-view.js';
import { SearchProgress } from './search-progress.js';
import { SelectableJobs } from './selectable-jobs.js';
import { ViewsButton } from './views/views-button.js';

export default function JobsPage() {
  const view = parseJobsView(useSearch());
  const pagination = usePagination();
  const query = useJobsFilter(view);
  const refresh = useRefresh(view.q === undefined && !query.retrying ? SLOW_REFRESH_MS : SEARCH_REFRESH_MS);
  const { first, search } = useJobSearch(query, view.cursor, refresh);
  const problem = filterProblemOf(first.error);
  const filterKey = JSON.stringify(query);
  const filter = problem === undefined ? (search?.response ?? first.data)?.filter : undefined;
  return (
    <>
      <JobsHeader view={view} filter={filter} problem={problem} search={search} />
      {problem === undefined ? (
        <QueryBoundary key={filterKey} query={first} loading={<Skeleton rows={12} label={jobsText.loading} />}>
          {(response) => (
            <SelectableJobs
              response={search?.response ?? response}
              filterKey={filterKey}
              revision={search?.response.rows.length}
              state={filter?.state ?? query.state}
              matching={filter && (() => filter)}
              label={jobsText.title}
              pages={withLoadingState(pagination, first.isPlaceholderData)}
              empty={<NoJobs view={view} search={search} warnings={(search?.response ?? response).warnings} />}
            />
          )}
        </QueryBoundary>
      ) : (
        <EmptyState title={jobsText.invalidFilter}>
          <ClearFilterLink view={view} />
        </EmptyState>
      )}
    </>
  );
}

/** The server parses the text, reading dates in the displayed time zone. */
function useJobsFilter(view: JobsView): JobsFilter {
  const isUtc = useSetting(timeZoneSetting) === 'utc';
  const q = filterText(view);
  return {
    ...(view.state === 'retrying' ? { state: 'scheduled', retrying: true } : view.state && { state: view.state }),
    ...(q === '' ? {} : { q }),
    ...(view.q === undefined || isUtc ? {} : { tz: new Intl.DateTimeFormat().resolvedOptions().timeZone }),
  };
}

function filterProblemOf(error: Error | null): string | undefined {
  if (!(error instanceof ApiProblem) || error.code === 'CURSOR_INVALID') return undefined;
  return error.status === 400 || error.code === 'NOT_SUPPORTED' ? error.detail : undefined;
}

interface JobsHeaderProps {
  readonly view: JobsView;
  /** The filter as the server parsed it. Absent while it is loading or invalid. */
  readonly filter: JobFilter | undefined;
  readonly problem: string | undefined;
  readonly search: LongSearch | undefined;
}

function JobsHeader({ view, filter, problem, search }: JobsHeaderProps) {
  const [path, navigate] = useLocation();
  const field = useRef<HTMLInputElement>(null);
  useShortcuts({ '/': () => field.current?.focus() });
  const text = filterText(view);
  const query = useJobsFilter(view);
  const names = useQueueNames();
  return (
    <>
      <PageHeader title={jobsText.title}>
        <EnqueueButton queue={view.queue} />
        <JobFileButtons filter={problem === undefined ? { ...query } : undefined} />
        <ViewsButton view={view} />
      </PageHeader>
      <FilterBar
        ref={field}
        text={text}
        queues={names}
        problem={problem}
        summary={view.q === undefined ? '' : summaryOf(filter ?? {})}
        onText={(next) => navigate(`${path}${formatJobsView(withFilterText(view, next))}`)}
      />
      <StateTabs view={view} filter={filter} />
      {search !== undefined && (
        <SearchProgress
          search={search}
          queues={names}
          onQueue={(queue) => navigate(`${path}${formatJobsView(withFilter(view, { queue }))}`)}
        />
      )}
    </>
  );
}

interface NoJobsProps {
  readonly view: JobsView;
  readonly search: LongSearch | undefined;
  readonly warnings: readonly string[] | undefined;
}

function NoJobs({ view, search, warnings }: NoJobsProps) {
  if (search !== undefined && search.status !== 'done') return <EmptyState title={jobsText.search.noneYet} />;
  if (filterText(view) === '') {
    const title = view.state === undefined ? jobsText.emptyAll : jobsText.emptyState(jobsText.tab[view.state]);
    return <EmptyState title={title} />;
  }
  return (
    <EmptyState title={jobsText.emptyFiltered}>
      {warnings && <p>{visibleText(warnings.join(' '))}</p>}
      <p>{jobsText.retention}</p>
      <ClearFilterLink view={view} />
    </EmptyState>
  );
}

function ClearFilterLink({ view }: { readonly view: JobsView }) {
  const [path] = useLocation();
  return <Link href={`${path}${formatJobsView(withFilterText(view, ''))}`}>{jobsText.clearFilter}</Link>;
}
