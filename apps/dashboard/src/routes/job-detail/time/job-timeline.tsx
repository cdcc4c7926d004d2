import type { JobResponse, OperatorAction } from '@holdfast/contract';
import { STEPS_ACTOR } from '@holdfast/contract/internal/filter';
import { type ReactNode, useState } from 'react';
import { classNames } from '../../../components/class-names.js';
import { Button } from '../../../components/controls/button.js';
import { Icon } from '../../../components/icon.js';
import { Age } from '../../../components/text/relative-time.js';
import { VisibleText } from '../../../components/text/visible-text.js';
import { formatCount } from '../../../format/number.js';
import { useServerNow } from '../../../live/server-now.js';
import { currentError } from '../answer/job-answer.js';
import { jobText } from '../job-text.js';
import { StepAt } from '../steps/job-steps.js';
import { AttemptDetails } from './attempt-details.js';
import styles from './job-timeline.module.css';
import { lengthOf, type Span, timeAxis } from './time-axis.js';
import { type TimeRow, timeRows, withWaitsInAttempts } from './time-rows.js';

/** A job can have thousands of attempts and actions, so at first only this many of each are shown. */
const SHOWN_FIRST = 10;

const text = {
  title: 'Timeline',
  compressed: 'Dotted waits are not to scale',
  earlier: (count: number) => `Show ${formatCount(count)} earlier`,
  someSteps: (total: number) => `Of ${formatCount(total)} steps, only the longest and the unfinished are shown.`,
} as const;

type Axis = ReturnType<typeof timeAxis>;

/**
 * A job's attempts, steps and operator actions on one time axis. A thick bar is time on a worker, and a thin line is a
 * wait. Attempts and steps expand to their details.
 */
export function JobTimeline({ response }: { readonly response: JobResponse }) {
  const nowMs = Math.round(Math.max(useServerNow(), response.serverTimeMs));
  const [limit, setLimit] = useState(SHOWN_FIRST);
  const { rows, omittedAttempts } = timeRows(response, nowMs, limit);
  // The steps themselves show when Holdfast woke the job.
  const actions = response.job.acts.filter(({ actor }) => actor !== STEPS_ACTOR);
  if (rows.length + actions.length === 0) return null;
  const whole = { fromMs: rows[0]?.fromMs ?? 0, toMs: Math.max(0, ...rows.map(({ toMs }) => toMs)) };
  const runs = rows.flatMap((row) => row.runs);
  const axis = timeAxis(whole, runs);
  const entries = [
    ...actions.slice(-limit).map((action, index) => ({
      atMs: action.atMs,
      // biome-ignore lint/suspicious/noArrayIndexKey: actions have no id, and their rows have no state.
      element: <ActionRow key={index} action={action} />,
    })),
    ...withWaitsInAttempts(rows).map((row) => ({
      atMs: row.fromMs,
      element: <Row key={`${row.label} ${row.fromMs}`} row={row} axis={axis} details={detailsOf(row, response)} />,
    })),
  ];
  const omitted = omittedAttempts + Math.max(0, actions.length - limit);
  const steps = response.steps?.total ?? 0;
  return (
    <section aria-label={text.title}>
      <div className={styles.header}>
        <h3>
          {text.title} <span className={styles.note}>{jobText.duration(lengthOf(whole))}</span>
        </h3>
        {axis.compressed.length > 0 && <p className={styles.note}>{text.compressed}</p>}
      </div>
      {omitted > 0 && (
        <Button variant="quiet" size="small" onClick={() => setLimit(Number.POSITIVE_INFINITY)}>
          {text.earlier(omitted)}
        </Button>
      )}
      <ol>{entries.toSorted((a, b) => a.atMs - b.atMs).map(({ element }) => element)}</ol>
      {steps > rows.filter(({ step }) => step).length && <p className={styles.note}>{text.someSteps(steps)}</p>}
    </section>
  );
}

function detailsOf(row: TimeRow, response: JobResponse): ReactNode {
  const { attempt, step } = row;
  const { job } = response;
  if (attempt)
    return <AttemptDetails row={row} attempt={attempt} showsError={attempt.error !== currentError(response)} />;
  return step?.index === undefined ? undefined : <StepAt job={job} index={step.index} />;
}

function Row({ row, axis, details }: { readonly row: TimeRow; readonly axis: Axis; readonly details: ReactNode }) {
  const [isOpen, setOpen] = useState(false);
  const durationMs = row.step ? row.step.durationMs : lengthOf(row);
  const cells = (
    <>
      <span className={classNames(styles.label, row.step && styles.step)}>
        {details !== undefined && <Icon name={isOpen ? 'down' : 'next'} size={10} />}
        <VisibleText text={row.label} /> <span className={styles.note}>{row.note}</span>
      </span>{' '}
      <Track row={row} axis={axis} />
      <span className={styles.duration}>{durationMs === undefined ? '–' : jobText.duration(durationMs)}</span>
    </>
  );
  if (details === undefined) return <li className={styles.row}>{cells}</li>;
  return (
    <li>
      <button type="button" className={styles.row} aria-expanded={isOpen} onClick={() => setOpen(!isOpen)}>
        {cells}
      </button>
      {isOpen && <div className={styles.details}>{details}</div>}
    </li>
  );
}

function Track({ row, axis: { compressed, shareOf } }: { readonly row: TimeRow; readonly axis: Axis }) {
  const span = { fromMs: row.waits?.[0]?.fromMs ?? row.fromMs, toMs: row.toMs };
  const shortened = compressed
    .map((wait): Span => ({ fromMs: Math.max(wait.fromMs, span.fromMs), toMs: Math.min(wait.toMs, span.toMs) }))
    .filter((wait) => lengthOf(wait) > 0);
  const bars = (spans: TimeRow['runs'], className: string | undefined) =>
    spans.map(({ fromMs, toMs, tone }, index) => {
      const style = { left: `${100 * shareOf(fromMs)}%`, right: `${100 - 100 * shareOf(toMs)}%` };
      // biome-ignore lint/suspicious/noArrayIndexKey: several runs can begin in one millisecond.
      return <span key={index} className={classNames(className, tone && styles[tone])} style={style} />;
    });
  return (
    <span className={classNames(styles.track, styles[row.tone])}>
      {bars([span], classNames(styles.wait, row.runs.length > 0 && styles.between))}
      {bars(shortened, styles.compressed)}
      {bars(row.runs, styles.run)}
    </span>
  );
}

function ActionRow({ action }: { readonly action: OperatorAction }) {
  return (
    <li className={classNames(styles.row, styles.action)}>
      <span className={styles.label}>
        <VisibleText text={jobText.action(action)} />{' '}
        {action.reason !== undefined && (
          <span className={styles.note}>
            <VisibleText text={action.reason} />
          </span>
        )}
      </span>{' '}
      <span className={styles.duration}>
        <Age atMs={action.atMs} /> {jobText.ago}
      </span>
    </li>
  );
}
