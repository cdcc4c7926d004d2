import type { JobId, ShownSchedule } from '@holdfast/contract';
import { Link } from 'wouter';
import { Banner } from '../../../components/feedback/banner.js';
import { VisibleText } from '../../../components/text/visible-text.js';
import { useOpenJob } from '../../job-detail/open-job.js';
import { queuesText } from '../../queues/queues-text.js';
import styles from './schedule.module.css';
import { scheduleText as text } from './schedule-text.js';

/** Explains why the schedule is not enqueuing jobs as intended, and what to do about it. */
export function ScheduleBanners({ schedule, nowMs }: { readonly schedule: ShownSchedule; readonly nowMs: number }) {
  const { paused, warnings, waitingFor } = schedule;
  const isOverdue = warnings.some(({ kind }) => kind === 'overdue');
  return (
    <>
      {paused !== undefined && (
        <Banner tone="caution" title={text.paused}>
          <VisibleText text={queuesText.pausedBy(paused, nowMs)} />
        </Banner>
      )}
      {warnings.map((warning) => {
        const { title, advice } = text.warning(warning, schedule, nowMs);
        const jobId = warning.kind === 'skipping' ? warning.jobId : warning.kind === 'overdue' ? waitingFor : undefined;
        return (
          <Banner key={warning.kind} tone={warning.kind === 'overdue' ? 'danger' : 'caution'} title={title}>
            {advice} {jobId !== undefined && <JobLink id={jobId} />}
          </Banner>
        );
      })}
      {waitingFor !== undefined && !isOverdue && (
        <Banner tone="caution" title={text.waiting}>
          <JobLink id={waitingFor} />
        </Banner>
      )}
      {schedule.timingWarnings?.map(({ option, message }) => (
        <Banner key={option} tone="caution" title={text.timingWarning}>
          {message}
        </Banner>
      ))}
    </>
  );
}

function JobLink({ id }: { readonly id: JobId }) {
  return (
    <Link href={useOpenJob().hrefOf(id)} className={styles.inlineLink}>
      {text.openJob}
    </Link>
  );
}
