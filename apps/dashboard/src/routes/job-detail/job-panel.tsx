import type { JobResponse } from '@holdfast/contract';
import { useQuery } from '@tanstack/react-query';
import { lazy, type RefObject, Suspense, useEffect, useRef } from 'react';
import { jobQuery } from '../../api/jobs.js';
import { isNotFound } from '../../api/problem.js';
import { Button } from '../../components/controls/button.js';
import { CopyButton } from '../../components/controls/copy-button.js';
import { displayState, StateBadge } from '../../components/data/state-badge.js';
import { Skeleton } from '../../components/feedback/skeleton.js';
import { Icon } from '../../components/icon.js';
import { VisibleText } from '../../components/text/visible-text.js';
import { chunkLoadFailed } from '../../errors/chunk-load-error.js';
import { useShortcuts } from '../../keyboard/shortcuts.js';
import { FAST_REFRESH_MS, useRefresh } from '../../live/refresh.js';
import { isInternalQueue } from '../actions/job-actions.js';
import { JobActionBar } from './job-action-bar.js';
import styles from './job-panel.module.css';
import { jobText } from './job-text.js';

const JobDetails = lazy(() => import('./job-details.js').catch(chunkLoadFailed));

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
      <div key={id} className={styles.body}>
        <Suspense fallback={<Skeleton rows={6} label={jobText.loading} />}>
          <JobDetails query={job} />
        </Suspense>
      </div>
    </aside>
  );
}

interface PanelHeaderProps extends JobPanelProps {
  readonly response: JobResponse | undefined;
  readonly heading: RefObject<HTMLHeadingElement | null>;
}

function PanelHeader({ id, response, heading, onClose }: PanelHeaderProps) {
  const job = response?.job;
  return (
    <header className={styles.header}>
      <div className={styles.identity}>
        <h2 ref={heading} tabIndex={-1} className={styles.name}>
          <VisibleText text={job?.name ?? jobText.panel} />
        </h2>
        <div className={styles.idRow}>
          {job !== undefined && <StateBadge state={displayState(job)} />}
          <code className={styles.id}>
            <VisibleText text={id} />
          </code>
          <CopyButton text={id} label={jobText.copyId} copiedLabel={jobText.copied} />
        </div>
        {job !== undefined && isInternalQueue(job.queue) && <p className={styles.note}>{jobText.internal}</p>}
      </div>
      {response !== undefined && !isInternalQueue(response.job.queue) && <JobActionBar {...response} />}
      <Button variant="quiet" square aria-label={jobText.close} onClick={onClose}>
        <Icon name="close" />
      </Button>
    </header>
  );
}
