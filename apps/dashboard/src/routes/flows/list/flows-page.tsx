import type { FlowState } from '@holdfast/contract';
import { useQuery } from '@tanstack/react-query';
import { useSearch } from 'wouter';
import { flowsQuery } from '../../../api/flows.js';
import table from '../../../components/data/table.module.css';
import { EmptyState } from '../../../components/feedback/empty-state.js';
import { Skeleton } from '../../../components/feedback/skeleton.js';
import { PageHeader } from '../../../components/page-header.js';
import { QueryBoundary } from '../../../errors/query-boundary.js';
import { SLOW_REFRESH_MS, useRefresh } from '../../../live/refresh.js';
import { NextButton, PreviousButton, pagerText } from '../../pager.js';
import pager from '../../pager.module.css';
import { usePagination, withLoadingState } from '../../pagination.js';
import { paramOf } from '../../search-params.js';
import { ViewTabs } from '../../view-tabs.js';
import { FlowTable } from './flow-table.js';
import { flowsText as text } from './flows-text.js';

const STATES: readonly FlowState[] = ['running', 'dead', 'completed', 'cancelled'];
const VIEWS = [{ view: undefined, label: text.all }, ...STATES.map((view) => ({ view, label: text.states[view] }))];

/** Lists flows and batches, a page at a time. */
export default function FlowsPage() {
  const view = paramOf(useSearch(), 'view');
  const state = STATES.find((known) => known === view);
  const pagination = usePagination();
  const list = useQuery(flowsQuery(state, pagination.cursor, useRefresh(SLOW_REFRESH_MS)));
  const pages = withLoadingState(pagination, list.isPlaceholderData);
  return (
    <>
      <PageHeader title={text.title} note={text.note} />
      <ViewTabs label={text.views} views={VIEWS} current={state} />
      <QueryBoundary key={state} query={list} loading={<Skeleton rows={12} label={text.loading} />}>
        {({ flows, next }) => (
          <>
            <div className={table.frame}>
              {flows.length === 0 ? (
                <NoFlows state={state} isFirst={pages.number === 1} isLast={next === undefined} />
              ) : (
                <FlowTable listKey={`${state} ${pages.cursor} ${pages.isLoading}`} flows={flows} />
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
    </>
  );
}

interface NoFlowsProps {
  readonly state: FlowState | undefined;
  readonly isFirst: boolean;
  readonly isLast: boolean;
}

function NoFlows({ state, isFirst, isLast }: NoFlowsProps) {
  if (!isLast) return <EmptyState title={text.noneSoFar}>{text.noneSoFarNote}</EmptyState>;
  if (!isFirst) return <EmptyState title={pagerText.emptyPage} />;
  if (state !== undefined) return <EmptyState title={text.noneInState(state)}>{text.retention}</EmptyState>;
  return <EmptyState title={text.empty}>{text.emptyNote}</EmptyState>;
}
