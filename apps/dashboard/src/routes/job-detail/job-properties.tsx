import type { JobFlow, JobResponse } from '@holdfast/contract';
import type { ReactNode } from 'react';
import { Link } from 'wouter';
import { VisibleText } from '../../components/text/visible-text.js';
import { formatCount } from '../../format/number.js';
import { formatAge, formatDateTime, isoTime } from '../../format/time.js';
import { useServerNow } from '../../live/server-now.js';
import { flowHref } from '../flows/flow-href.js';
import { groupJobsHref, workerJobsHref } from '../jobs/filter-hrefs.js';
import { LeaseCountdown } from '../leases/lease-countdown.js';
import { scheduleHref } from '../schedules/schedule-href.js';
import { wasStoppedByFlow } from './failure-cause.js';
import styles from './job-panel.module.css';
import { jobText, STEPS_ACTOR } from './job-text.js';
import { useOpenJob } from './open-job.js';

const { properties } = jobText;

interface JobPropertiesProps {
  readonly job: JobResponse['job'];
  /** Server time of the response, which `remainingMs` is relative to. */
  readonly nowMs: number;
}

export function JobProperties({ response }: { readonly response: JobResponse }) {
  const { job, flow, why, serverTimeMs: nowMs } = response;
  const waitsForJobs = job.suspended || why?.some((one) => one.kind === 'waitsInStep' && one.stepKind === 'spawn');
  return (
    <dl className={styles.properties}>
      <Property label={properties.queue}>
        <Link href={`/jobs?queue=${encodeURIComponent(job.queue)}`}>
          <VisibleText text={job.queue} />
        </Link>
      </Property>
      <GroupProperties job={job} />
      {flow !== undefined && <FlowProperties place={flow} />}
      <AttemptCount response={response} />
      <Property label={properties.priority}>{formatCount(job.priority)}</Property>
      <Property label={properties.enqueued}>
        <Timestamp atMs={job.enqueuedAtMs} />
      </Property>
      {!wasStoppedByFlow(job) && (
        <Property label={job.state === 'scheduled' ? properties.due : properties.readyAt}>
          {waitsForJobs ? jobText.suspended : <Timestamp atMs={job.runAtMs} />}
        </Property>
      )}
      <Property label={properties.changed}>
        <Timestamp atMs={job.updatedAtMs} />
      </Property>
      <LeaseProperties job={job} nowMs={nowMs} />
      <LifetimeProperties job={job} />
      {job.schedule !== undefined && <ScheduleProperties schedule={job.schedule} />}
      <OriginProperties job={job} />
    </dl>
  );
}

/** A store does not count an attempt while it waits in a step, although that attempt has begun and will continue. */
function AttemptCount({ response: { job, steps } }: { readonly response: JobResponse }) {
  const isPaused = steps !== undefined && job.attemptLog.at(-1)?.outcome === 'released';
  const retriedNote = job.acts.some(({ act }) => act === 'redrive') ? jobText.retriedNote : undefined;
  return (
    <Property label={properties.attempts} note={retriedNote ?? (isPaused ? jobText.pausedNote : undefined)}>
      {jobText.attempts(job.attempts + Number(isPaused), job.maxAttempts)}
    </Property>
  );
}

function GroupProperties({ job: { queue, group, cost } }: { readonly job: JobResponse['job'] }) {
  return (
    <>
      {group !== undefined && (
        <Property label={properties.group}>
          <Link href={groupJobsHref(queue, group)}>
            <VisibleText text={group} />
          </Link>
        </Property>
      )}
      {cost !== undefined && <Property label={properties.cost}>{jobText.cost(cost)}</Property>}
    </>
  );
}

function FlowProperties({ place: { flow, key } }: { readonly place: JobFlow }) {
  return (
    <>
      <Property label={properties[flow.kind]}>
        <Link href={flowHref(flow.id)}>
          <VisibleText text={flow.name ?? flow.id} />
        </Link>
      </Property>
      {key !== undefined && (
        <Property label={properties.flowKey}>
          <VisibleText text={key} />
        </Property>
      )}
    </>
  );
}

function LeaseProperties({ job, nowMs }: JobPropertiesProps) {
  if (job.lease === undefined) return null;
  return (
    <>
      <Property label={properties.started}>
        <Timestamp atMs={job.lease.leasedAtMs} />
      </Property>
      <Property label={properties.worker}>
        <code>
          <Link href={workerJobsHref(job.lease.worker)}>
            <VisibleText text={job.lease.worker} />
          </Link>
        </code>
      </Property>
      <Property label={properties.lease} note={jobText.leaseNote}>
        <LeaseCountdown
          endsAtMs={nowMs + job.lease.remainingMs}
          lengthMs={job.lease.leaseMs}
          overdue={jobText.overdue}
        />
      </Property>
    </>
  );
}

/** The job's timeout, expiry, cancellation cause and retention. */
function LifetimeProperties({ job }: { readonly job: JobResponse['job'] }) {
  return (
    <>
      {job.timeoutMs !== undefined && <Property label={properties.timeout}>{jobText.timeout(job.timeoutMs)}</Property>}
      {job.expiresAtMs !== undefined && (
        <Property label={properties.expires} note={jobText.expiresNote}>
          <Timestamp atMs={job.expiresAtMs} />
        </Property>
      )}
      {job.cancelCause !== undefined &&
        !job.acts.some(({ act, actor }) => act === 'cancel' && actor === STEPS_ACTOR) && (
          <Property label={properties.cancelled}>{jobText.cancelCauses[job.cancelCause]}</Property>
        )}
      {job.resultLost && <Property label={jobText.result}>{jobText.resultLost}</Property>}
      {job.keptUntilMs !== undefined && (
        <Property label={properties.kept} note={jobText.keptNote}>
          <Timestamp atMs={job.keptUntilMs} />
        </Property>
      )}
    </>
  );
}

function ScheduleProperties({ schedule }: { readonly schedule: NonNullable<JobResponse['job']['schedule']> }) {
  return (
    <>
      <Property label={properties.schedule}>
        <Link href={scheduleHref(schedule)}>
          <VisibleText text={schedule.key} />
        </Link>
      </Property>
      <Property label={properties.tick}>
        <Timestamp atMs={schedule.tickAtMs} />
      </Property>
    </>
  );
}

function OriginProperties({ job }: { readonly job: JobResponse['job'] }) {
  const { hrefOf } = useOpenJob();
  return (
    <>
      {job.dedupeKey !== undefined && (
        <Property label={properties.dedupeKey}>
          <code>
            <VisibleText text={job.dedupeKey} />
          </code>
        </Property>
      )}
      {job.clonedFrom !== undefined && (
        <Property label={properties.clonedFrom}>
          <Link href={hrefOf(job.clonedFrom)}>
            <code>
              <VisibleText text={job.clonedFrom} />
            </code>
          </Link>
        </Property>
      )}
    </>
  );
}

interface PropertyProps {
  readonly label: string;
  readonly note?: string | undefined;
  readonly children: ReactNode;
}

export function Property({ label, note, children }: PropertyProps) {
  return (
    <div className={styles.property}>
      <dt>{label}</dt>
      <dd>
        {children}
        {note !== undefined && <span className={styles.note}>{note}</span>}
      </dd>
    </div>
  );
}

/** An absolute time followed by the relative time. */
export function Timestamp({ atMs }: { readonly atMs: number }) {
  const nowMs = useServerNow();
  const distance = atMs > nowMs ? `in ${formatAge(atMs - nowMs)}` : `${formatAge(nowMs - atMs)} ago`;
  return (
    <time dateTime={isoTime(atMs)}>
      {formatDateTime(atMs)} <span className={styles.muted}>· {distance}</span>
    </time>
  );
}
