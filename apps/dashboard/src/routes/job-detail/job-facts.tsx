import type { JobResponse, JobState, ShownJob } from '@holdfast/contract';
import type { ReactNode } from 'react';
import { Link } from 'wouter';
import { Fold } from '../../components/fold.js';
import { Age } from '../../components/text/relative-time.js';
import { VisibleText } from '../../components/text/visible-text.js';
import { formatCount } from '../../format/number.js';
import { exactDuration } from '../../format/time.js';
import { escapeOuterSpace } from '../../format/untrusted-text.js';
import { flowHref } from '../flows/flow-href.js';
import { groupJobsHref } from '../jobs/filter-hrefs.js';
import { scheduleHref } from '../schedules/schedule-href.js';
import { JobHeaders } from './job-headers.js';
import styles from './job-panel.module.css';
import { Property, Timestamp } from './job-properties.js';
import { jobText } from './job-text.js';
import { useOpenJob } from './open-job.js';

const { properties } = jobText;

interface FactsProps {
  readonly response: JobResponse;
}

interface Fact {
  readonly label: string;
  readonly value: ReactNode;
  readonly note?: string | undefined;
}

export function KeyFacts({ response }: FactsProps) {
  const { job } = response;
  const queue = link(`/jobs?queue=${encodeURIComponent(job.queue)}`, job.queue);
  const place = placesOf(response)[0] ?? { label: properties.priority, value: formatCount(job.priority) };
  const facts = [{ label: properties.queue, value: queue }, place, attemptsOf(response), timeOf(job)];
  return (
    <dl className={styles.facts}>
      {facts.map(({ label, value, note }: Fact) => (
        <div key={label}>
          <dt>{label}</dt>
          <dd>
            {value}
            {note !== undefined && <span className={styles.note}>{note}</span>}
          </dd>
        </div>
      ))}
    </dl>
  );
}

/** What the job belongs to. The first is a key fact, and the others are among the options. */
function placesOf({ job: { queue, group, schedule }, flow: place }: JobResponse): Fact[] {
  const facts: Fact[] = [];
  if (schedule) facts.unshift({ label: properties.schedule, value: link(scheduleHref(schedule), schedule.key) });
  if (place) {
    const { kind, id, name = id } = place.flow;
    facts.unshift({ label: properties[kind], value: link(flowHref(id), name) });
  }
  if (group !== undefined) facts.unshift({ label: properties.group, value: link(groupJobsHref(queue, group), group) });
  return facts;
}

/** A store does not count an attempt while it waits in a step, although that attempt has begun and will continue. */
function attemptsOf({ job, steps }: JobResponse): Fact {
  const isPaused = steps !== undefined && job.attemptLog.at(-1)?.outcome === 'released';
  const attempts = job.attempts + Number(isPaused);
  const { maxAttempts, retryForMs } = job;
  const label = properties.attempts;
  const retriedNote = job.acts.some(({ act }) => act === 'redrive') ? jobText.retriedNote : undefined;
  if (!retryForMs) return { label, value: jobText.attempts(attempts, maxAttempts), note: retriedNote };
  const timeNote = hasEnded(job.state) ? undefined : jobText.retryForNote(retryForMs);
  return { label, value: jobText.timedAttempts(attempts, maxAttempts), note: retriedNote ?? timeNote };
}

function hasEnded(state: JobState): state is keyof typeof jobText.ended {
  return state in jobText.ended;
}

function timeOf({ state, enqueuedAtMs, updatedAtMs }: JobResponse['job']): Fact {
  return {
    label: hasEnded(state) ? jobText.ended[state] : properties.enqueued,
    value: (
      <>
        <Age atMs={hasEnded(state) ? updatedAtMs : enqueuedAtMs} /> {jobText.ago}
      </>
    ),
  };
}

function link(href: string, text: string): ReactNode {
  return (
    <Link href={href}>
      <VisibleText text={escapeOuterSpace(text)} />
    </Link>
  );
}

export function JobOptions({ response }: FactsProps) {
  const { job, flow } = response;
  const { hrefOf } = useOpenJob();
  return (
    <Fold title={jobText.options}>
      <dl className={styles.properties}>
        {placesOf(response)
          .slice(1)
          .map(({ label, value }) => (
            <Property key={label} label={label}>
              {value}
            </Property>
          ))}
        {flow?.key !== undefined && (
          <Property label={properties.flowKey}>
            <VisibleText text={flow.key} />
          </Property>
        )}
        {job.schedule !== undefined && (
          <Property label={properties.tick}>
            <Timestamp atMs={job.schedule.tickAtMs} />
          </Property>
        )}
        {job.cost !== undefined && <Property label={properties.cost}>{jobText.cost(job.cost)}</Property>}
        <PresetOptions job={job} />
        {job.expiresAtMs !== undefined && (
          <Property label={properties.expires} note={jobText.expiresNote}>
            <Timestamp atMs={job.expiresAtMs} />
          </Property>
        )}
        {job.dedupeKey !== undefined && (
          <Property label={properties.dedupeKey}>
            <code>
              <VisibleText text={job.dedupeKey} />
            </code>
          </Property>
        )}
        {job.clonedFrom !== undefined && (
          <Property label={properties.clonedFrom}>
            <code>{link(hrefOf(job.clonedFrom), job.clonedFrom)}</code>
          </Property>
        )}
        {job.gateway !== undefined && <GatewayFacts gateway={job.gateway} />}
      </dl>
      <JobHeaders headers={job.headers} />
    </Fold>
  );
}

/** The options that a job can take from defaults. */
function PresetOptions({ job }: Pick<JobResponse, 'job'>) {
  const { priority, maxAttempts, retryForMs, backoff, timeoutMs, optionLevels: levels } = job;
  return (
    <>
      <Property label={properties.priority} note={jobText.level(levels.priority)}>
        {formatCount(priority)}
      </Property>
      <Property label={properties.maxAttempts} note={jobText.level(levels.maxAttempts)}>
        {jobText.maxAttempts(maxAttempts)}
      </Property>
      {retryForMs !== undefined && (
        <Property label={properties.retryFor} note={jobText.level(levels.retryForMs)}>
          {jobText.retryFor(retryForMs)}
        </Property>
      )}
      <Property label={properties.backoff} note={jobText.level(levels.backoff)}>
        <VisibleText text={jobText.backoff(backoff)} />
      </Property>
      <Property label={properties.timeout} note={jobText.level(levels.timeoutMs)}>
        {jobText.timeout(timeoutMs)}
      </Property>
    </>
  );
}

function GatewayFacts({ gateway }: Required<Pick<ShownJob, 'gateway'>>) {
  return Object.entries(gateway).map(([name, value]) => (
    <Property key={name} label={properties[name as keyof typeof gateway]}>
      {typeof value === 'number' ? (
        exactDuration(1000 * value)
      ) : (
        <code>
          <VisibleText text={value} />
        </code>
      )}
    </Property>
  ));
}

export function JobStorage({ job }: Pick<JobResponse, 'job'>) {
  // The time of a job that waits is part of the reason, and one that other jobs hold back may never have been ready.
  const wasReady = job.state === 'ready' || (job.state !== 'scheduled' && job.attempts > 0);
  return (
    <Fold title={jobText.storage}>
      <dl className={styles.properties}>
        <Property label={properties.enqueued}>
          <Timestamp atMs={job.enqueuedAtMs} />
        </Property>
        {wasReady && job.runAtMs !== job.enqueuedAtMs && (
          <Property label={properties.readyAt}>
            <Timestamp atMs={job.runAtMs} />
          </Property>
        )}
        <Property label={properties.changed}>
          <Timestamp atMs={job.updatedAtMs} />
        </Property>
        {job.keptUntilMs !== undefined && (
          <Property label={properties.kept} note={jobText.keptNote}>
            <Timestamp atMs={job.keptUntilMs} />
          </Property>
        )}
        {job.record !== undefined && (
          <Property label={jobText.record} note={jobText.recordAt(job.record.offset, job.record.bytes)}>
            <code>
              <VisibleText text={job.record.file} />
            </code>
          </Property>
        )}
      </dl>
    </Fold>
  );
}
