import type { JobId, ScheduleWarning, ShownSchedule } from '@holdfast/contract';
import { Link } from 'wouter';
import { Banner } from '../../../components/feedback/banner.js';
import { VisibleText } from '../../../components/text/visible-text.js';
import { FailingJobNote } from '../../job-detail/failing-job.js';
import { useOpenJob } from '../../job-detail/open-job.js';
import styles from './schedule.module.css';
import { scheduleText as text } from './schedule-text.js';

/** Explains why the schedule is not enqueuing jobs as intended, and what to do about it. */
export function ScheduleBanners({ schedule, nowMs }: { readonly schedule: ShownSchedule; readonly nowMs: number }) {
  const { paused, waitingFor, failing, policy } = schedule;
  const jobOf = (warning: ScheduleWarning) =>
    warning.kind === 'skipping' ? warning.jobId : warning.kind === 'overdue' ? waitingFor : undefined;
  const blockedId = failing?.ancestorId ?? failing?.id;
  // The usual advice, to check the queue's workers, would mislead.
  const explained = schedule.warnings.find((warning) => failing !== undefined && jobOf(warning) === blockedId);
  const warnings = schedule.warnings.filter((warning) => warning !== explained);
  const isOverdue = warnings.some(({ kind }) => kind === 'overdue');
  return (
    <>
      {paused !== undefined && (
        <Banner tone="caution" title={text.paused}>
          <VisibleText text={text.pausedBy(paused, schedule.timing)} />
        </Banner>
      )}
      {failing !== undefined && (
        <Banner
          tone={explained?.kind === 'overdue' ? 'danger' : 'caution'}
          title={explained ? text.warning(explained, schedule, nowMs).title : text.failing(policy, failing)}
        >
          {explained && failing.ancestorId !== undefined && <p>{text.failingChild}</p>}
          <FailingJobNote job={failing} />
        </Banner>
      )}
      {warnings.map((warning) => {
        const { title, advice } = text.warning(warning, schedule, nowMs);
        const jobId = jobOf(warning);
        return (
          <Banner key={warning.kind} tone={warning.kind === 'overdue' ? 'danger' : 'caution'} title={title}>
            {advice} {jobId !== undefined && <JobLink id={jobId} />}
          </Banner>
        );
      })}
      {waitingFor !== undefined && waitingFor !== blockedId && !isOverdue && (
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
