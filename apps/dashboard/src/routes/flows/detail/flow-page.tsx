import type { FlowId, FlowMember } from '@holdfast/contract';
import { useQuery } from '@tanstack/react-query';
import { lazy, Suspense, useState } from 'react';
import { Link, useSearch } from 'wouter';
import { flowQuery } from '../../../api/flows.js';
import { isNotFound } from '../../../api/problem.js';
import { Banner } from '../../../components/feedback/banner.js';
import { EmptyState } from '../../../components/feedback/empty-state.js';
import { Skeleton } from '../../../components/feedback/skeleton.js';
import { PageHeader } from '../../../components/page-header.js';
import { VisibleText } from '../../../components/text/visible-text.js';
import { chunkLoadFailed } from '../../../errors/chunk-load-error.js';
import { QueryBoundary, useLastError } from '../../../errors/query-boundary.js';
import { visibleText } from '../../../format/untrusted-text.js';
import { FAST_REFRESH_MS, SLOW_REFRESH_MS, useRefresh } from '../../../live/refresh.js';
import { DeadJobs } from '../../dead/dead-jobs.js';
import { paramOf } from '../../search-params.js';
import { ViewTabs } from '../../view-tabs.js';
import { FlowActions } from '../actions/flow-actions.js';
import { collapseFlow } from '../graph/collapse-flow.js';
import styles from './flow.module.css';
import { FailingJobBanner, FailureBanner, FlowSummary } from './flow-summary.js';
import { flowText as text } from './flow-text.js';
import { MemberList } from './member-list.js';
import type { ShownFlow } from './member-states.js';

const FlowGraph = lazy(() => import('../graph/flow-graph.js').catch(chunkLoadFailed));

/** Each response lists every job, so a flow with more jobs than this is refreshed less often. */
const FAST_REFRESH_JOBS_MAX = 1_000;
const VIEWS = [
  { view: undefined, label: text.graphView },
  { view: 'table', label: text.tableView },
];

/** One flow or batch, named by the `id` URL parameter. */
export default function FlowPage() {
  const id = paramOf(useSearch(), 'id');
  return (
    <div className={styles.page}>
      {id === undefined ? <NotFound detail={text.incompleteLink} /> : <LiveFlow key={id} id={id} />}
    </div>
  );
}

function LiveFlow({ id }: { readonly id: FlowId }) {
  const [isLarge, setLarge] = useState(false);
  const query = useQuery(flowQuery(id, useRefresh(isLarge ? SLOW_REFRESH_MS : FAST_REFRESH_MS)));
  if (!isLarge && (query.data?.flow.members.length ?? 0) > FAST_REFRESH_JOBS_MAX) setLarge(true);
  const error = useLastError(query);
  if (error !== null && isNotFound(error))
    return <NotFound detail={error.message} wasShown={query.data !== undefined} />;
  return (
    <>
      {query.data === undefined && <PageHeader title={text.kinds.flow} />}
      <QueryBoundary query={query} loading={<Skeleton rows={10} label={text.loading} />}>
        {({ flow }) => <Flow flow={flow} />}
      </QueryBoundary>
    </>
  );
}

function Flow({ flow }: { readonly flow: ShownFlow }) {
  return (
    <>
      <PageHeader title={visibleText(flow.name ?? flow.id)} note={text.kinds[flow.kind]}>
        <FlowActions flow={flow} />
      </PageHeader>
      <FailureBanner members={flow.members} />
      <FailingJobBanner flow={flow} />
      <FlowSummary flow={flow} />
      {flow.kind === 'batch' && flow.counts.dead > 0 && (
        <>
          <Banner tone="danger" title={text.deadInBatch(flow.counts.dead)} />
          <DeadJobs scope={{ flow: flow.id }} empty={<EmptyState title={text.noDeadJobs} />} />
        </>
      )}
      {flow.kind === 'flow' && <Members members={flow.members} />}
    </>
  );
}

function Members({ members }: { readonly members: readonly FlowMember[] }) {
  // The jobs and edges of a flow never change, only their states.
  const [collapsed] = useState(() => collapseFlow(members));
  const isTable = paramOf(useSearch(), 'view') === 'table';
  return (
    <>
      <ViewTabs label={text.views} views={VIEWS} current={isTable ? 'table' : undefined} />
      {isTable ? (
        <MemberList members={members} collapsed={collapsed} />
      ) : (
        <Suspense fallback={<Skeleton rows={4} label={text.loading} />}>
          <FlowGraph members={members} collapsed={collapsed} />
        </Suspense>
      )}
    </>
  );
}

function NotFound({ detail, wasShown = false }: { readonly detail: string; readonly wasShown?: boolean }) {
  return (
    <>
      <PageHeader title={wasShown ? text.deleted : text.notFound} />
      <p>
        <VisibleText text={detail} />
      </p>
      <p>
        <Link href="/flows">{text.allFlows}</Link>
      </p>
    </>
  );
}
