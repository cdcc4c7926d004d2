import type { JobsResponse } from '@holdfast/contract';
import { useRef } from 'react';
import { Link, useLocation, useSearch } from 'wouter';
import type { JobsFilter } from '../../api/jobs.js';
import { ApiProblem } from '../../api/problem.js';
import { EmptyState } from '../../components/feedback/empty-state.js';
import { Skeleton } from '../../components/feedback/skeleton.js';
import { PageHeader } from '../../components/page-header.js';
import { QueryBoundary } from '../../errors/query-boundary.js';
import { visibleText } from '../../format/untrusted-text.js';
import { useShortcuts } from '../../keyboard/shortcuts.js';
import { SEARCH_REFRESH_MS, SLOW_REFRESH_MS, useRefresh } from '../../live/refresh.js';
import { EnqueueButton } from '../enqueue/enqueue-button.js';
import { JobFileButtons } from '../job-files/job-file-buttons.js';
import { OtherZoneNote } from '../other-zone-note.js';
import { usePagination, withLoadingState } from '../pagination.js';
import { ViewTabs } from '../view-tabs.js';
import { Facets } from './facets/facets.js';
import { useFacets } from './facets/use-facets.js';
import { FilterBar } from './filter/filter-bar.js';
import { summaryOf } from './filter/filter-summary.js';
import { duePage, type JobSearch, type LongSearch, useJobSearch } from './job-search.js';
import styles from './jobs-page.module.css';
import { jobsText } from './jobs-text.js';
import {
  filterText,
  formatJobsView,
  isSearch,
  type JobsView,
  parseJobsView,
  stateFilter,
  withFilter,
  withFilterText,
  withSort,
} from './jobs-view.js';
import { RetryGroups } from './retry-groups.js';
import { SearchProgress } from './search-progress.js';
import { SelectableJobs } from './selectable-jobs.js';
import { type JobSelection, useJobSelection } from './selection/selection.js';
import { SortButton } from './sort-button.js';
import { ColumnsButton } from './table/columns-button.js';
import { ViewsButton } from './views/views-button.js';

const RETRY_VIEWS = [
  { view: undefined, label: jobsText.retries.byJob },
  { view: 'errors', label: jobsText.retries.byError },
];

export default function JobsPage() {
  const [path, navigate] = useLocation();
  const view = parseJobsView(useSearch());
  const query = jobsFilterOf(view);
  const mayScan = view.q !== undefined || query.retrying || view.sort;
  // The slowest jobs are one page. The list is read beside the groups too, for the filter as the server parses it.
  const found = useJobSearch(
    { ...query, ...(view.sort && { sort: view.sort }) },
    view.sort === 'slowest' ? undefined : view.cursor,
    useRefresh(mayScan ? SEARCH_REFRESH_MS : SLOW_REFRESH_MS),
  );
  const problem = filterProblemOf(found.first.error);
  const filter = problem === undefined ? found.first.data?.filter : undefined;
  const { facets, known, state, count } = useFacets(view, filter);
  const isGrouped = state === 'retrying' && view.view === 'errors';
  const selection = useJobSelection(JSON.stringify([query, view.sort, isGrouped]));
  const field = useRef<HTMLInputElement>(null);
  useShortcuts({ '/': () => field.current?.focus() });
  return (
    <div className={styles.page}>
      <PageHeader title={jobsText.title}>
        {!isGrouped && <SortButton view={view} />}
        <ViewsButton view={view} />
        {!isGrouped && <ColumnsButton />}
        <JobFileButtons filter={problem === undefined ? { ...query } : undefined} except={selection.except} />
        <EnqueueButton queue={(filter ?? view).queue} />
      </PageHeader>
      <FilterBar
        ref={field}
        text={view.q ?? ''}
        known={known}
        problem={problem}
        summary={view.q === undefined ? '' : summaryOf(filter ?? {})}
        onText={(next) => navigate(`${path}${formatJobsView(withFilterText(view, next, known))}`)}
      />
      <OtherZoneNote zone={view.tz} />
      <div className={styles.body}>
        <Facets facets={facets} />
        <div>
          {state === 'retrying' && <ViewTabs label={jobsText.retries.views} views={RETRY_VIEWS} current={view.view} />}
          {problem !== undefined ? (
            <EmptyState title={jobsText.invalidFilter}>
              <ClearFilterLink view={view} />
            </EmptyState>
          ) : isGrouped ? (
            <RetryGroups view={view} query={query} total={count} empty={<NoJobs view={withSort(view, undefined)} />} />
          ) : (
            <Results view={view} query={query} count={count} selection={selection} {...found} />
          )}
        </div>
      </div>
    </div>
  );
}

/** The server parses the text. */
function jobsFilterOf(view: JobsView): JobsFilter {
  const q = filterText(view);
  return { ...stateFilter(view.state), ...(q && { q }), ...(view.tz && { tz: view.tz }) };
}

function filterProblemOf(error: Error | null): string | undefined {
  if (!(error instanceof ApiProblem) || error.code === 'CURSOR_INVALID') return undefined;
  return error.status === 400 ? error.detail : undefined;
}

interface ResultsProps extends JobSearch {
  readonly view: JobsView;
  readonly query: JobsFilter;
  /** The number of matching jobs, if the counts of the queues give it. A search for retries does not count them. */
  readonly count: number | undefined;
  readonly selection: JobSelection;
}

function Results({ view, query, count, selection, first, search }: ResultsProps) {
  const [path] = useLocation();
  const pagination = usePagination();
  const isSorted = view.sort !== undefined;
  const isSlowest = view.sort === 'slowest';
  const filterKey = JSON.stringify([query, view.sort]);
  const sortHref = `${path}${formatJobsView(withSort(view, isSlowest ? undefined : 'slowest'))}`;
  return (
    <>
      {search !== undefined && <SearchProgress search={search} />}
      <QueryBoundary key={filterKey} query={first} loading={<Skeleton rows={12} label={jobsText.loading} />}>
        {(firstResponse) => {
          const found = search?.response ?? firstResponse;
          const response = view.sort === 'due' ? duePage(found) : countedPage(found, count);
          const { filter } = response;
          return (
            <SelectableJobs
              response={response}
              filterKey={filterKey}
              selection={selection}
              revision={search?.response.scan?.scanned}
              state={filter?.state ?? query.state}
              // An action on the filter would also reach the jobs that this order leaves out.
              matching={isSorted ? undefined : filter && (() => filter)}
              label={jobsText.title}
              pages={isSlowest ? undefined : withLoadingState(pagination, first.isPlaceholderData)}
              bySlowest={{ isSorted: isSlowest, href: sortHref }}
              empty={<NoJobs view={view} search={search} warnings={response.warnings} />}
            />
          );
        }}
      </QueryBoundary>
    </>
  );
}

/** The server finds Scheduled and Retrying by a search, but their pager is that of any other state. */
function countedPage(response: JobsResponse, count: number | undefined): JobsResponse {
  if (isSearch(response.filter ?? {})) return response;
  const { scan: _scan, ...page } = response;
  const isCounted = page.total.relation === 'atLeast' && count !== undefined && count >= page.total.value;
  return isCounted ? { ...page, total: { value: count, relation: 'exact' } } : page;
}

interface NoJobsProps {
  readonly view: JobsView;
  readonly search?: LongSearch | undefined;
  readonly warnings?: readonly string[] | undefined;
}

function NoJobs({ view, search, warnings }: NoJobsProps) {
  if (search !== undefined && search.status !== 'done') return <EmptyState title={jobsText.search.noneYet} />;
  if (view.sort !== undefined) return <EmptyState title={jobsText.emptySorted[view.sort]} />;
  if (filterText(view) === '') {
    const title = view.state === undefined ? jobsText.emptyAll : jobsText.emptyState(jobsText.state[view.state]);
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
  const cleared = withFilter(view, { queue: undefined, name: undefined, q: undefined, tz: undefined });
  return <Link href={`${path}${formatJobsView(cleared)}`}>{jobsText.clearFilter}</Link>;
}
