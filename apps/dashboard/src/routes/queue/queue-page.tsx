import type { QueueSummary } from '@holdfast/contract';
import { useQuery } from '@tanstack/react-query';
import { Link, useSearch } from 'wouter';
import { useFeature, useIsMetaLoading } from '../../api/meta.js';
import { overviewQuery } from '../../api/overview.js';
import { processesQuery } from '../../api/workers.js';
import { Button } from '../../components/controls/button.js';
import { Banner } from '../../components/feedback/banner.js';
import { Skeleton } from '../../components/feedback/skeleton.js';
import { Icon } from '../../components/icon.js';
import { PageHeader } from '../../components/page-header.js';
import { VisibleText } from '../../components/text/visible-text.js';
import { QueryBoundary } from '../../errors/query-boundary.js';
import { visibleName } from '../../format/untrusted-text.js';
import { RangeNotice, RangePicker } from '../../history/range-picker.js';
import { ThroughputChart } from '../../history/throughput-chart.js';
import { FAST_REFRESH_MS, SLOW_REFRESH_MS, useRefresh } from '../../live/refresh.js';
import { JobSplitView } from '../job-detail/job-split-view.js';
import { useJobSearch } from '../jobs/job-search.js';
import { WorkerTable } from '../leases/worker-table.js';
import { PauseButton, QueueMenu } from '../queues/queue-actions.js';
import { queuesText } from '../queues/queues-text.js';
import { paramOf } from '../search-params.js';
import { JobNames } from './job-names.js';
import { LimitSections } from './limits/limit-sections.js';
import styles from './queue.module.css';
import { QueueCharts } from './queue-charts.js';
import { QueueProblems } from './queue-problems.js';
import { QueueStats } from './queue-stats.js';
import { QueueSteps } from './queue-steps.js';
import { queueText } from './queue-text.js';
import { RecentJobs } from './recent-jobs.js';
import { revealSection, Section, SectionBody } from './section.js';

/** The first screen has the queue's health, throughput and newest jobs. Everything else is in sections below it. */
export default function QueuePage() {
  const name = paramOf(useSearch(), 'name') ?? '';
  const overview = useQuery(overviewQuery(useRefresh(FAST_REFRESH_MS), name));
  return (
    <JobSplitView>
      <div className={styles.page}>
        {overview.data === undefined && <PageHeader title={queueText.title} />}
        <QueryBoundary query={overview} loading={<Skeleton rows={10} label={queueText.loading} />}>
          {({ queues, serverTimeMs }) => {
            const queue = queues.find((known) => known.name === name);
            return queue === undefined ? (
              <NotFound name={name} />
            ) : (
              <Queue key={name} queue={queue} nowMs={serverTimeMs} />
            );
          }}
        </QueryBoundary>
      </div>
    </JobSplitView>
  );
}

function Queue({ queue, nowMs }: { readonly queue: QueueSummary; readonly nowMs: number }) {
  const { name, paused } = queue;
  const jobs = useJobSearch({ queue: name }, undefined, useRefresh(SLOW_REFRESH_MS)).first;
  return (
    <>
      <PageHeader title={visibleName(name)} note={queueText.title}>
        <RangePicker />
        <div className={styles.actions}>
          <PauseButton queue={queue} label={paused === undefined ? queueText.pause : queueText.resume} />
          <QueueMenu queue={queue} label={queueText.more}>
            {(close) => <SectionItems onChoose={close} />}
          </QueueMenu>
        </div>
      </PageHeader>
      <RangeNotice queue={name} />
      {paused !== undefined && (
        <Banner tone="caution" title={queueText.paused}>
          <VisibleText text={queuesText.pausedBy(paused, nowMs)} />
        </Banner>
      )}
      <div className={styles.summary}>
        <QueueProblems queue={queue} />
        <QueueStats queue={queue} />
        <ThroughputChart queue={name} />
        <RecentJobs queue={name} query={jobs} />
      </div>
      {!jobs.isPending && <LimitSections queue={name} recentJobs={jobs.data?.rows ?? []} />}
      <QueueSteps queue={name} />
      <QueueCharts queue={name} />
      <Section title={queueText.names.title}>
        <JobNames queue={name} />
      </Section>
      <QueueWorkers queue={name} />
    </>
  );
}

function SectionItems({ onChoose }: { readonly onChoose: () => void }) {
  return (['groups', 'limits'] as const).map((id) => (
    <Button
      key={id}
      variant="item"
      onClick={() => {
        onChoose();
        revealSection(id);
      }}
    >
      <Icon name={id === 'groups' ? 'filter' : 'limit'} size={14} />
      {queueText.sectionItems[id]}
    </Button>
  ));
}

function NotFound({ name }: { readonly name: string }) {
  return (
    <>
      <PageHeader title={queueText.notFound} />
      <p>
        <VisibleText text={queueText.notFoundNote(name)} />
      </p>
      <p>
        <Link href="/queues">{queueText.allQueues}</Link>
      </p>
    </>
  );
}

function QueueWorkers({ queue }: { readonly queue: string }) {
  const text = queueText.workers;
  const isSupported = useFeature('workers');
  const isMetaLoading = useIsMetaLoading();
  const query = useQuery({ ...processesQuery(useRefresh(SLOW_REFRESH_MS), queue), enabled: isSupported });
  return (
    <Section title={text.title} note={query.data && text.summary(query.data.processes)}>
      {!isSupported && !isMetaLoading ? (
        <SectionBody note={text.disabledReason} />
      ) : (
        <QueryBoundary query={query} loading={<Skeleton rows={2} label={text.loading} />}>
          {({ processes }) => (
            <SectionBody note={processes.length === 0 ? text.empty : text.basis}>
              {processes.length > 0 && <WorkerTable processes={processes} />}
            </SectionBody>
          )}
        </QueryBoundary>
      )}
    </Section>
  );
}
