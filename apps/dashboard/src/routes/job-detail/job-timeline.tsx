import type { JobError, JobResponse, OperatorAction } from '@holdfast/contract';
import { type ReactNode, useState } from 'react';
import { classNames } from '../../components/class-names.js';
import { Button } from '../../components/controls/button.js';
import { CopyButton } from '../../components/controls/copy-button.js';
import { ScrollRegion } from '../../components/scroll-region.js';
import { VisibleText } from '../../components/text/visible-text.js';
import { AttemptNotes } from './attempt-notes.js';
import { CancelSteps } from './cancel-steps.js';
import { Timestamp } from './job-properties.js';
import { jobText, STEPS_ACTOR } from './job-text.js';
import styles from './job-timeline.module.css';

/** A job can have thousands of attempts, so only the latest entries are shown at first. */
const SHOWN_FIRST = 20;

type Attempt = JobResponse['job']['attemptLog'][number];
type Entry = { readonly atMs: number } & ({ readonly attempt: Attempt } | { readonly action: OperatorAction });

interface JobTimelineProps {
  readonly job: JobResponse['job'];
  readonly hasSteps: boolean;
  readonly cancelledRun: JobResponse['cancelledRun'];
}

/** The job's attempts and operator actions, newest first. */
export function JobTimeline({ job, hasSteps, cancelledRun }: JobTimelineProps) {
  const [all, setAll] = useState(false);
  const entries = entriesOf(job, hasSteps);
  const shown = all ? entries : entries.slice(0, SHOWN_FIRST);
  return (
    <div className={styles.section}>
      <h3 className={styles.title}>{jobText.timeline}</h3>
      {entries.length === 0 && (
        <p className={styles.none}>
          {job.state === 'scheduled' || job.state === 'ready' ? jobText.noAttempts : jobText.neverStarted}
        </p>
      )}
      <ol className={styles.entries}>
        {shown.map((entry, index) => (
          // biome-ignore lint/suspicious/noArrayIndexKey: the timeline is append-only, so positions are stable.
          <li key={entries.length - index} className={styles.entry}>
            {'action' in entry ? (
              <ActionEntry action={entry.action} />
            ) : (
              <AttemptEntry attempt={entry.attempt} hasSteps={hasSteps} isLatest={index === 0}>
                {entry.attempt.attempt === cancelledRun?.attempt && entry.attempt === job.attemptLog.at(-1) && (
                  <CancelSteps run={cancelledRun} />
                )}
              </AttemptEntry>
            )}
          </li>
        ))}
      </ol>
      {shown.length < entries.length && (
        <Button variant="quiet" size="small" onClick={() => setAll(true)}>
          {jobText.earlier(entries.length - shown.length)}
        </Button>
      )}
    </div>
  );
}

function entriesOf(job: JobResponse['job'], hasSteps: boolean): readonly Entry[] {
  // Each wait or retry of a step ends a run. The list of steps explains those, so only runs with a log remain.
  const isShown = ({ outcome, lines }: Attempt, index: number) =>
    !hasSteps || outcome !== 'released' || lines !== undefined || index === job.attemptLog.length - 1;
  const attempts = job.attemptLog.filter(isShown).map((attempt) => ({ atMs: attempt.startedAtMs, attempt }));
  const actions = job.acts.map((action) => ({ atMs: action.atMs, action }));
  // A job often starts in the millisecond in which it is woken.
  const rank = (entry: Entry) => ('action' in entry && entry.action.act === 'runNow' ? 0 : 1);
  return [...attempts, ...actions].toSorted((a, b) => a.atMs - b.atMs || rank(a) - rank(b)).toReversed();
}

function ActionEntry({ action }: { readonly action: OperatorAction }) {
  return (
    <>
      <span
        className={classNames(styles.dot, action.actor === STEPS_ACTOR ? styles.muted : styles.action)}
        aria-hidden="true"
      />
      <p className={styles.head}>
        <strong>
          <VisibleText text={jobText.action(action)} />
        </strong>
      </p>
      <p className={styles.when}>
        <Timestamp atMs={action.atMs} />
      </p>
      {action.reason !== undefined && (
        <p className={styles.reason}>
          <VisibleText text={action.reason} />
        </p>
      )}
    </>
  );
}

interface AttemptEntryProps {
  readonly attempt: Attempt;
  readonly hasSteps: boolean;
  readonly isLatest: boolean;
  /** Extra details about the attempt. */
  readonly children: ReactNode;
}

function AttemptEntry({ attempt, hasSteps, isLatest, children }: AttemptEntryProps) {
  // Keeps the initial value, so that a new attempt does not collapse the stack trace or log that the user is reading.
  const [open] = useState(isLatest);
  return (
    <>
      <span className={classNames(styles.dot, styles[attempt.outcome])} aria-hidden="true" />
      <p className={styles.head}>
        <strong>{jobText.attempt(attempt.attempt)}</strong>{' '}
        <span className={classNames(styles.outcome, styles[attempt.outcome])}>
          {hasSteps && attempt.outcome === 'released' ? jobText.paused : jobText.outcomes[attempt.outcome]}
        </span>
        {attempt.endedAtMs !== undefined && (
          <span className={styles.muted}> {jobText.took(attempt.endedAtMs - attempt.startedAtMs)}</span>
        )}
      </p>
      <p className={styles.when}>
        <Timestamp atMs={attempt.startedAtMs} />
        {' · '}
        <code className={styles.worker}>
          <VisibleText text={attempt.worker} />
        </code>
      </p>
      {children}
      {attempt.chunkSize !== undefined && <p className={styles.reason}>{jobText.wholeChunk(attempt.chunkSize)}</p>}
      <AttemptNotes attempt={attempt} open={open} />
      {attempt.error !== undefined && <AttemptError attempt={attempt.attempt} error={attempt.error} open={open} />}
    </>
  );
}

export function ErrorMessage({ error }: { readonly error: JobError }) {
  return (
    <p className={styles.message}>
      <span className={styles.class}>
        <VisibleText text={error.class} />
      </span>{' '}
      <VisibleText text={error.message} lines />
    </p>
  );
}

interface AttemptErrorProps {
  readonly attempt: number;
  readonly error: JobError;
  readonly open: boolean;
}

function AttemptError({ attempt, error, open }: AttemptErrorProps) {
  return (
    <div className={styles.error}>
      <ErrorMessage error={error} />
      {error.stack !== undefined && (
        <details className={styles.stack} open={open}>
          <summary>{jobText.stack}</summary>
          <div className={styles.frames}>
            <ScrollRegion className={styles.trace} label={jobText.stackOf(attempt)}>
              <pre>
                <VisibleText text={error.stack} lines />
              </pre>
            </ScrollRegion>
            <span className={styles.copy}>
              <CopyButton text={error.stack} label={jobText.payloadView.copy} copiedLabel={jobText.copied} />
            </span>
          </div>
        </details>
      )}
    </div>
  );
}
