import type { JobResponse } from '@holdfast/contract';
import { useQuery } from '@tanstack/react-query';
import { useState } from 'react';
import { stepsQuery } from '../../../api/steps.js';
import { Button } from '../../../components/controls/button.js';
import { Skeleton } from '../../../components/feedback/skeleton.js';
import { Fold } from '../../../components/fold.js';
import { VisibleText } from '../../../components/text/visible-text.js';
import { QueryBoundary } from '../../../errors/query-boundary.js';
import { formatCount } from '../../../format/number.js';
import { FAST_REFRESH_MS, useRefresh } from '../../../live/refresh.js';
import { jobText } from '../job-text.js';
import { StepDetails } from './step-details.js';
import styles from './steps.module.css';
import { stepsText } from './steps-text.js';

const PAGE_STEPS = 20;

type JobProps = Pick<JobResponse, 'job'>;

/** Fetches and shows one step, by its position among the job's steps. */
export function StepAt({ job, index }: JobProps & { readonly index: number }) {
  const query = useQuery(stepsQuery(job.id, index, 1, useRefresh(FAST_REFRESH_MS)));
  return (
    <QueryBoundary query={query} loading={<Skeleton rows={2} label={stepsText.loading} />}>
      {({ steps: [step] }) => step && <StepDetails job={job} step={step} />}
    </QueryBoundary>
  );
}

/** For a job with more steps than its timeline shows. If they are unreadable, the request for them says why. */
export function AllSteps({ response: { job, steps, stepTimes = [] } }: { readonly response: JobResponse }) {
  if (steps?.isUnreadable) return <StepAt job={job} index={0} />;
  if (steps === undefined || steps.total <= stepTimes.filter(({ index }) => index !== undefined).length) return null;
  return (
    <Fold title={stepsText.title} note={formatCount(steps.total)}>
      <StepPages job={job} total={steps.total} />
    </Fold>
  );
}

/** The steps, oldest first. Follows the latest ones unless the user has turned to an earlier page. */
function StepPages({ job, total }: JobProps & { readonly total: number }) {
  const [chosen, setChosen] = useState(Number.POSITIVE_INFINITY);
  const last = Math.max(0, total - PAGE_STEPS);
  const offset = Math.min(chosen, last);
  const turnTo = (next: number) => setChosen(next >= last ? Number.POSITIVE_INFINITY : Math.max(0, next));
  const query = useQuery(stepsQuery(job.id, offset, PAGE_STEPS, useRefresh(FAST_REFRESH_MS)));
  return (
    <>
      {last > 0 && (
        <div className={styles.pager}>
          <span className={styles.meta}>{stepsText.range(offset, PAGE_STEPS, total)}</span>
          <Button size="small" aria-disabled={offset === 0} onClick={() => turnTo(offset - PAGE_STEPS)}>
            {stepsText.earlier}
          </Button>
          <Button size="small" aria-disabled={offset === last} onClick={() => turnTo(offset + PAGE_STEPS)}>
            {stepsText.later}
          </Button>
        </div>
      )}
      <QueryBoundary query={query} loading={<Skeleton rows={3} label={stepsText.loading} />}>
        {({ steps }) => (
          <ol>
            {steps.map((step) => (
              <li key={step.name} className={styles.entry}>
                <p className={styles.head}>
                  <strong>
                    <VisibleText text={step.name} />
                  </strong>{' '}
                  <span className={styles.meta}>
                    {step.endedAtMs !== undefined && jobText.duration(step.runMs ?? step.endedAtMs - step.startedAtMs)}
                  </span>
                </p>
                <StepDetails job={job} step={step} />
              </li>
            ))}
          </ol>
        )}
      </QueryBoundary>
    </>
  );
}
