import type { JobResponse, RetryFromBody, ShownStep } from '@holdfast/contract';
import { useQuery } from '@tanstack/react-query';
import { useState } from 'react';
import { PAGE_STEPS, stepsQuery } from '../../../api/steps.js';
import { Button } from '../../../components/controls/button.js';
import { Skeleton } from '../../../components/feedback/skeleton.js';
import { QueryBoundary } from '../../../errors/query-boundary.js';
import { FAST_REFRESH_MS, useRefresh } from '../../../live/refresh.js';
import panel from '../job-panel.module.css';
import { MessageDialog } from './message-dialog.js';
import { RetryFromDialog } from './retry-from-dialog.js';
import { StepEntry } from './step-entry.js';
import styles from './steps.module.css';
import { stepsText } from './steps-text.js';

/** A step that was selected in the timeline. Each selection is a new object, so that it moves the focus again. */
export interface OpenedStep {
  readonly name: string;
  readonly index: number;
}

interface JobStepsProps {
  readonly job: JobResponse['job'];
  readonly total: number;
  readonly opened: OpenedStep | undefined;
  /** Called when the user turns to another page. */
  readonly onTurn: () => void;
}

/** The job's steps, oldest first. Follows the latest ones unless the user has turned to an earlier page. */
export default function JobSteps({ job, total, opened, onTurn }: JobStepsProps) {
  const [chosen, setChosen] = useState(Number.POSITIVE_INFINITY);
  const [receiver, setReceiver] = useState<ShownStep>();
  const [retried, setRetried] = useState<RetryFromBody>();
  const last = Math.max(0, total - PAGE_STEPS);
  const offset = Math.min(opened ? opened.index - (opened.index % PAGE_STEPS) : chosen, last);
  const turnTo = (next: number) => {
    onTurn();
    setChosen(next >= last ? Number.POSITIVE_INFINITY : Math.max(0, next));
  };
  const query = useQuery(stepsQuery(job.id, offset, useRefresh(FAST_REFRESH_MS)));
  return (
    <section className={panel.section} aria-label={stepsText.title}>
      <div className={styles.header}>
        <h3>{stepsText.title}</h3>
        {last > 0 && (
          <>
            <span className={styles.meta}>{stepsText.range(offset, PAGE_STEPS, total)}</span>
            <Button size="small" aria-disabled={offset === 0} onClick={() => turnTo(offset - PAGE_STEPS)}>
              {stepsText.earlier}
            </Button>
            <Button size="small" aria-disabled={offset === last} onClick={() => turnTo(offset + PAGE_STEPS)}>
              {stepsText.later}
            </Button>
          </>
        )}
      </div>
      <QueryBoundary query={query} loading={<Skeleton rows={3} label={stepsText.loading} />}>
        {({ steps }) => (
          <ol>
            {steps.map((step) => (
              <StepEntry
                key={step.name}
                step={step}
                selection={step.name === opened?.name && !query.isPlaceholderData ? opened : undefined}
                jobState={job.state}
                onSend={() => setReceiver(step)}
                onRetry={setRetried}
              />
            ))}
          </ol>
        )}
      </QueryBoundary>
      {retried && <RetryFromDialog jobId={job.id} request={retried} onClose={() => setRetried(undefined)} />}
      {receiver && <MessageDialog jobId={job.id} step={receiver} onClose={() => setReceiver(undefined)} />}
    </section>
  );
}
