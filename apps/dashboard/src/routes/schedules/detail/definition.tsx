import type { ShownSchedule } from '@holdfast/contract';
import { Link } from 'wouter';
import { classNames } from '../../../components/class-names.js';
import { PayloadView } from '../../../components/data/payload-view.js';
import { VisibleText } from '../../../components/text/visible-text.js';
import { formatCount } from '../../../format/number.js';
import { escapeOuterSpace } from '../../../format/untrusted-text.js';
import { JobHeaders } from '../../job-detail/job-headers.js';
import panel from '../../job-detail/job-panel.module.css';
import { Property } from '../../job-detail/job-properties.js';
import { jobText } from '../../job-detail/job-text.js';
import { scheduleJobsHref } from '../../jobs/filter-hrefs.js';
import { Panel } from '../../queue/panel.js';
import { schedulesHref } from '../schedule-href.js';
import { ScheduleBadge } from '../schedule-status.js';
import { timingInWords } from '../timing-text.js';
import styles from './schedule.module.css';
import { scheduleText as text } from './schedule-text.js';
import { ScheduleTime } from './schedule-time.js';

const { properties: labels } = text;

/** The timing and policies in words. */
export function Definition({ schedule }: { readonly schedule: ShownSchedule }) {
  const { queue, timing, policy, counts } = schedule;
  const { jitterMs = 0, runsMax } = policy;
  const time = (label: string, atMs: number | undefined) =>
    atMs !== undefined && (
      <Property label={label}>
        <ScheduleTime atMs={atMs} timing={timing} />
      </Property>
    );
  return (
    <Panel title={text.definition} note={schedule.declared ? text.declared : text.definedByCall}>
      <dl className={classNames(panel.properties, styles.body)}>
        <Property label={labels.status}>
          <ScheduleBadge schedule={schedule} />
        </Property>
        <Property label={labels.queue}>
          <Link href={schedulesHref(queue)}>
            <VisibleText text={escapeOuterSpace(queue)} />
          </Link>
        </Property>
        <Property label={labels.jobs}>
          <Link href={scheduleJobsHref(queue, schedule.key)}>{text.viewJobs}</Link>
        </Property>
        <Timing timing={timing} />
        <Property label={labels.missed}>{text.missed(policy)}</Property>
        <Property label={labels.overlap}>{text.overlap(policy)}</Property>
        {jitterMs > 0 && <Property label={labels.jitter}>{text.jitter(jitterMs)}</Property>}
        {runsMax !== undefined && <Property label={labels.runsMax}>{text.runs(counts.enqueued, runsMax)}</Property>}
        {time(labels.starts, timing.startAtMs)}
        {time(labels.ends, timing.endAtMs)}
        {time(labels.created, schedule.createdAtMs)}
      </dl>
    </Panel>
  );
}

function Timing({ timing }: Pick<ShownSchedule, 'timing'>) {
  if (timing.cron === undefined) {
    return (
      <Property label={labels.timing} note={text.intervalNote}>
        {timingInWords(timing)}
      </Property>
    );
  }
  return (
    <>
      <Property label={labels.timing}>
        <VisibleText text={timingInWords(timing)} />
        <code className={panel.note}>
          <VisibleText text={timing.cron} />
        </code>
      </Property>
      <Property label={labels.zone}>
        <VisibleText text={timing.zone ?? 'UTC'} />
      </Property>
    </>
  );
}

/** The job that each tick enqueues. */
export function JobTemplate({ job }: Pick<ShownSchedule, 'job'>) {
  const { name, payload, group, cost, priority, maxAttempts, retryForMs, backoff, timeoutMs, expiresInMs, headers } =
    job;
  return (
    <Panel title={text.job} note={text.jobNote}>
      <div className={styles.body}>
        <dl className={panel.properties}>
          <Property label={labels.name}>
            <VisibleText text={name} />
          </Property>
          {group !== undefined && (
            <Property label={labels.group}>
              <VisibleText text={group} />
            </Property>
          )}
          {cost !== undefined && <Property label={labels.cost}>{formatCount(cost)}</Property>}
          {priority !== undefined && <Property label={labels.priority}>{formatCount(priority)}</Property>}
          {maxAttempts !== undefined && <Property label={labels.attempts}>{text.attempts(maxAttempts)}</Property>}
          {retryForMs !== undefined && (
            <Property label={jobText.properties.retryFor}>{jobText.retryFor(retryForMs)}</Property>
          )}
          {backoff !== undefined && (
            <Property label={labels.backoff}>
              <VisibleText text={jobText.backoff(backoff)} />
            </Property>
          )}
          {timeoutMs !== undefined && <Property label={labels.timeout}>{text.timeout(timeoutMs)}</Property>}
          {expiresInMs !== undefined && <Property label={labels.expiry}>{text.expiry(expiresInMs)}</Property>}
        </dl>
        <div className={panel.section}>
          <PayloadView
            title={jobText.payload}
            size={jobText.bytes(payload.bytes)}
            payload={payload}
            text={jobText.payloadView}
          />
        </div>
        <JobHeaders headers={headers} />
      </div>
    </Panel>
  );
}
