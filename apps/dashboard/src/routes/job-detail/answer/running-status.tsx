import type { JobResponse, LeaseFacts } from '@holdfast/contract';
import { LAST_CHANCE_TEXT } from '@holdfast/contract/internal/filter';
import { useReadOnly } from '../../../api/meta.js';
import { classNames } from '../../../components/class-names.js';
import { Age } from '../../../components/text/relative-time.js';
import { VisibleText } from '../../../components/text/visible-text.js';
import { useServerNow } from '../../../live/server-now.js';
import { LeaseCountdown } from '../../leases/lease-countdown.js';
import { Progress, WorkerLink } from '../attempt-notes.js';
import panel from '../job-panel.module.css';
import { Property } from '../job-properties.js';
import { jobText } from '../job-text.js';
import styles from './answer.module.css';
import { explainReason, statusText } from './status-explanation-text.js';

const { properties } = jobText;

export function RunningStatus({ response, lease }: { readonly response: JobResponse; readonly lease: LeaseFacts }) {
  const { job, why, stepTimes = [], serverTimeMs } = response;
  const nowMs = useServerNow();
  // A read-only store does not see the renewals of a lease.
  const seesRenewals = useReadOnly() === undefined;
  const leased = why.find(({ kind }) => kind === 'leased');
  const progress = job.attemptLog.at(-1)?.progress;
  const steps = stepTimes.filter(({ state, runningSinceMs }) => state === 'started' || runningSinceMs !== undefined);
  return (
    <section className={styles.card} aria-label={statusText.running}>
      <h3 className={classNames(styles.head, styles.running)}>
        {statusText.runningFor} <Age atMs={lease.leasedAtMs} />
      </h3>
      <dl className={classNames(styles.part, panel.properties)}>
        {progress !== undefined && <Progress json={progress} />}
        {steps.length > 0 && (
          <Property label={properties.step}>
            <VisibleText text={steps.map(({ name }) => name).join(', ')} />
          </Property>
        )}
        <Property label={properties.worker}>
          <WorkerLink worker={lease.worker} />
        </Property>
        <Property label={properties.lease} note={seesRenewals && leased ? explainReason(leased, nowMs) : undefined}>
          <LeaseCountdown
            endsAtMs={serverTimeMs + lease.remainingMs}
            lengthMs={lease.leaseMs}
            overdue={jobText.overdue}
          />
        </Property>
      </dl>
      {job.isLastChance && <p className={classNames(styles.part, styles.caution)}>{LAST_CHANCE_TEXT}</p>}
    </section>
  );
}
