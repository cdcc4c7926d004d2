import type { JobResponse } from '@holdfast/contract';
import { useQuery } from '@tanstack/react-query';
import { lazy, type RefObject, Suspense, useEffect, useRef, useState } from 'react';
import { jobQuery } from '../../api/jobs.js';
import { useSupportsActions } from '../../api/meta.js';
import { isNotFound } from '../../api/problem.js';
import { Button } from '../../components/controls/button.js';
import { CopyButton } from '../../components/controls/copy-button.js';
import { PayloadView } from '../../components/data/payload-view.js';
import { displayState, StateBadge } from '../../components/data/state-badge.js';
import { EmptyState } from '../../components/feedback/empty-state.js';
import { Skeleton } from '../../components/feedback/skeleton.js';
import { Icon } from '../../components/icon.js';
import { VisibleText } from '../../components/text/visible-text.js';
import { chunkLoadFailed } from '../../errors/chunk-load-error.js';
import { QueryBoundary } from '../../errors/query-boundary.js';
import { useShortcuts } from '../../keyboard/shortcuts.js';
import { FAST_REFRESH_MS, useRefresh } from '../../live/refresh.js';
import { apiUrl } from '../../mount.js';
import { FailureCause } from './failure-cause.js';
import { JobActionBar } from './job-action-bar.js';
import { JobHeaders } from './job-headers.js';
import styles from './job-panel.module.css';
import { JobProperties, Timestamp } from './job-properties.js';
import { jobText } from './job-text.js';
import { JobTimeline } from './job-timeline.js';
import { StatusExplanation } from './status-explanation.js';
import type { OpenedStep } from './steps/job-steps.js';

const TimeBars = lazy(() => import('./time/time-bars.js').catch(chunkLoadFailed));
const JobSteps = lazy(() => import('./steps/job-steps.js').catch(chunkLoadFailed));

interface JobPanelProps {
  readonly id: string;
  readonly onClose: () => void;
}

/** The details of one job, shown beside its list. Takes focus when it opens. */
export function JobPanel({ id, onClose }: JobPanelProps) {
  const job = useQuery(jobQuery(id, useRefresh(FAST_REFRESH_MS)));
  const heading = useRef<HTMLHeadingElement>(null);
  useEffect(() => heading.current?.focus(), []);
  useShortcuts({ Escape: onClose });
  return (
    <aside className={styles.panel} aria-label={jobText.panel}>
      <PanelHeader
        id={id}
        response={isNotFound(job.error) ? undefined : job.data}
        heading={heading}
        onClose={onClose}
      />
      <div className={styles.body}>
        <QueryBoundary
          key={id}
          query={job}
          loading={<Skeleton rows={6} label={jobText.loading} />}
          notFound={<EmptyState title={jobText.missingTitle}>{jobText.missingNote}</EmptyState>}
        >
          {(response) => <JobDetails response={response} />}
        </QueryBoundary>
      </div>
    </aside>
  );
}

interface PanelHeaderProps extends JobPanelProps {
  readonly response: JobResponse | undefined;
  readonly heading: RefObject<HTMLHeadingElement | null>;
}

function PanelHeader({ id, response, heading, onClose }: PanelHeaderProps) {
  const { job, steps, why } = response ?? {};
  return (
    <header className={styles.header}>
      <div className={styles.titleRow}>
        <h2 ref={heading} tabIndex={-1} className={styles.name}>
          <VisibleText text={job?.name ?? jobText.panel} />
        </h2>
        <Button variant="quiet" size="small" square aria-label={jobText.close} onClick={onClose}>
          <Icon name="close" />
        </Button>
      </div>
      <div className={styles.idRow}>
        {job !== undefined && <StateBadge state={displayState(job)} />}
        <code className={styles.id}>
          <VisibleText text={id} />
        </code>
        <CopyButton text={id} label={jobText.copyId} copiedLabel={jobText.copied} />
      </div>
      {job !== undefined && <JobActionBar job={job} steps={steps} why={why} />}
    </header>
  );
}

function JobDetails({ response }: { readonly response: JobResponse }) {
  const { job } = response;
  const supportsActions = useSupportsActions();
  const downloadUrl = (part: 'payload' | 'result') =>
    supportsActions && job[part]?.truncated === true ? apiUrl(['jobs', job.id, part]).href : undefined;
  return (
    <>
      {response.why !== undefined && response.why.length > 0 && <StatusExplanation job={job} why={response.why} />}
      <FailureCause job={job} place={response.flow} />
      <div className={styles.payload}>
        <PayloadView
          title={jobText.payload}
          size={jobText.bytes(job.payload.bytes)}
          payload={job.payload}
          downloadUrl={downloadUrl('payload')}
          text={jobText.payloadView}
        />
      </div>
      <TimesAndSteps response={response} />
      {response.unreadMessages && <UnreadMessages messages={response.unreadMessages} />}
      <JobTimeline job={job} hasSteps={response.steps !== undefined} cancelledRun={response.cancelledRun} />
      <JobHeaders headers={job.headers} />
      {job.result !== undefined && (
        <div className={styles.section}>
          <PayloadView
            title={jobText.result}
            size={jobText.bytes(job.result.bytes)}
            payload={job.result}
            downloadUrl={downloadUrl('result')}
            text={jobText.payloadView}
          />
        </div>
      )}
      {job.record !== undefined && (
        <div className={styles.section}>
          <h3 className={styles.title}>{jobText.record}</h3>
          <p className={styles.record}>
            <code>
              <VisibleText text={job.record.file} />
            </code>{' '}
            {jobText.recordAt(job.record.offset, job.record.bytes)}
          </p>
        </div>
      )}
    </>
  );
}

function TimesAndSteps({ response }: { readonly response: JobResponse }) {
  const { job } = response;
  const [openedStep, setOpenedStep] = useState<OpenedStep>();
  return (
    <>
      <Suspense>
        <TimeBars response={response} onOpenStep={setOpenedStep} />
      </Suspense>
      <div className={styles.section}>
        <h3 className={styles.title}>{jobText.details}</h3>
        <JobProperties response={response} />
      </div>
      <Suspense>
        {response.steps && (
          <JobSteps
            job={job}
            total={response.steps.total}
            opened={openedStep}
            onTurn={() => setOpenedStep(undefined)}
          />
        )}
      </Suspense>
    </>
  );
}

function UnreadMessages({ messages }: { readonly messages: NonNullable<JobResponse['unreadMessages']> }) {
  return (
    <section className={styles.section} aria-label={jobText.unread}>
      <h3>{jobText.unread}</h3>
      <p>{jobText.unreadNote}</p>
      <ul>
        {messages.map(({ name, atMs }, index) => (
          // biome-ignore lint/suspicious/noArrayIndexKey: messages have no id, and the items have no state.
          <li key={index}>
            <code>
              <VisibleText text={name} />
            </code>{' '}
            · <Timestamp atMs={atMs} />
          </li>
        ))}
      </ul>
    </section>
  );
}
