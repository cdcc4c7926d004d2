import type { FlowState, FlowsQuery } from '@holdfast/contract';
import { filterToken, parseFilter } from '@holdfast/contract/internal/filter';
import { useQuery } from '@tanstack/react-query';
import { useSearch } from 'wouter';
import { flowsQuery } from '../../../api/flows.js';
import { serverClock } from '../../../api/server-clock.js';
import table from '../../../components/data/table.module.css';
import { EmptyState } from '../../../components/feedback/empty-state.js';
import { Skeleton } from '../../../components/feedback/skeleton.js';
import { PageHeader } from '../../../components/page-header.js';
import { QueryBoundary } from '../../../errors/query-boundary.js';
import { visibleText } from '../../../format/untrusted-text.js';
import { SEARCH_REFRESH_MS, SLOW_REFRESH_MS, useRefresh } from '../../../live/refresh.js';
import { displayedZone } from '../../../settings/time-zone.js';
import { zoneOfDates } from '../../date-zone.js';
import { OtherZoneNote } from '../../other-zone-note.js';
import { NextButton, PreviousButton, pagerText } from '../../pager.js';
import pager from '../../pager.module.css';
import { usePagination, withLoadingState } from '../../pagination.js';
import { SearchField } from '../../search-field.js';
import { paramOf } from '../../search-params.js';
import { ViewTabs } from '../../view-tabs.js';
import { FlowTable } from './flow-table.js';
import { flowsText as text } from './flows-text.js';

const STATES: readonly FlowState[] = ['running', 'dead', 'completed', 'cancelled'];
const VIEWS = [{ view: undefined, label: text.all }, ...STATES.map((view) => ({ view, label: text.states[view] }))];

/** Lists flows and batches, a page at a time. */
export default function FlowsPage() {
  const search = useSearch();
  const state = STATES.find((known) => known === paramOf(search, 'view'));
  const [q, created] = [paramOf(search, 'q'), paramOf(search, 'created')];
  const zone = zoneOf(created, paramOf(search, 'tz'), 'UTC');
  const period = periodOf(created, zone);
  return (
    <>
      <PageHeader title={text.title} note={text.note}>
        <SearchField text={q} label={text.search} placeholder={text.search} />
        <SearchField
          parameter="created"
          text={created}
          paramsFor={(typed) => ({ tz: zoneOf(typed, zone, displayedZone()) })}
          label={text.columns.created}
          placeholder={text.createdExample}
        />
      </PageHeader>
      <OtherZoneNote zone={zone} />
      <ViewTabs label={text.views} views={VIEWS} current={state} />
      {typeof period === 'string' ? (
        <EmptyState title={visibleText(period)} />
      ) : (
        <FlowList filter={{ ...(state && { state }), ...(q?.trim() && { text: q.trim() }), ...period }} />
      )}
    </>
  );
}

function zoneOf(created: string | undefined, current: string | undefined, initial: string): string | undefined {
  return created ? zoneOfDates(filterToken('enqueued', created), current, initial) : undefined;
}

/** Reads a date or a range as the job filter does. @returns a message if it is invalid */
function periodOf(created: string | undefined, timeZone: string | undefined): FlowsQuery | string {
  if (created === undefined) return {};
  const { filter, problems } = parseFilter(filterToken('enqueued', created), { nowMs: serverClock.now(), timeZone });
  if (problems[0] !== undefined) return problems[0].message;
  return {
    ...(filter.enqueuedFromMs !== undefined && { createdFromMs: filter.enqueuedFromMs }),
    ...(filter.enqueuedBeforeMs !== undefined && { createdBeforeMs: filter.enqueuedBeforeMs }),
  };
}

function FlowList({ filter }: { readonly filter: FlowsQuery }) {
  const key = JSON.stringify(filter);
  const refresh = useRefresh((filter.state ?? filter.text) === undefined ? SLOW_REFRESH_MS : SEARCH_REFRESH_MS);
  const pagination = usePagination();
  const list = useQuery(flowsQuery(filter, pagination.cursor, refresh));
  const pages = withLoadingState(pagination, list.isPlaceholderData);
  return (
    <QueryBoundary key={key} query={list} loading={<Skeleton rows={12} label={text.loading} />}>
      {({ flows, next }) => (
        <>
          <div className={table.frame}>
            {flows.length === 0 ? (
              <NoFlows filter={filter} isFirst={pages.number === 1} isLast={next === undefined} />
            ) : (
              <FlowTable listKey={`${key} ${pages.cursor} ${pages.isLoading}`} flows={flows} />
            )}
          </div>
          {(pages.number !== 1 || next !== undefined) && (
            <nav className={pager.pager} aria-label={pagerText.label}>
              <PreviousButton pages={pages} label={text.newer} />
              <NextButton pages={pages} next={next} label={text.older} />
            </nav>
          )}
        </>
      )}
    </QueryBoundary>
  );
}

interface NoFlowsProps {
  readonly filter: FlowsQuery;
  readonly isFirst: boolean;
  readonly isLast: boolean;
}

function NoFlows({ filter: { state, ...search }, isFirst, isLast }: NoFlowsProps) {
  if (!isLast) return <EmptyState title={text.noneSoFar}>{text.noneSoFarNote}</EmptyState>;
  if (!isFirst) return <EmptyState title={pagerText.emptyPage} />;
  if (Object.keys(search).length > 0) return <EmptyState title={text.noMatch}>{text.retention}</EmptyState>;
  if (state !== undefined) return <EmptyState title={text.noneInState(state)}>{text.retention}</EmptyState>;
  return <EmptyState title={text.empty}>{text.emptyNote}</EmptyState>;
}
