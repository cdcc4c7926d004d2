import type { CurrentStep, JobFilter, JobRow, JobsResponse } from '@holdfast/contract';
import { Fragment, type ReactNode } from 'react';
import { classNames } from '../../../components/class-names.js';
import { Until } from '../../../components/text/relative-time.js';
import { VisibleText } from '../../../components/text/visible-text.js';
import { formatBytes } from '../../../format/number.js';
import { visibleText } from '../../../format/untrusted-text.js';
import { parseFraction } from '../../job-detail/attempt-notes.js';
import { jobsText } from '../jobs-text.js';
import styles from './job-table.module.css';
import { labelOf, shortened } from './readable-values.js';

type Row = JobsResponse['rows'][number];

const text = jobsText.line;

interface JobLineProps {
  readonly row: Row;
  /** The line highlights the text that this filter searches for. */
  readonly filter: JobFilter | undefined;
  readonly showStatus: boolean;
  readonly showPayload: boolean;
}

/** The line below a job's name: its step, wait or error, and then the values of its payload. */
export function JobLine({ row, filter, showStatus, showPayload }: JobLineProps) {
  return (
    <div className={styles.line}>
      {showStatus && <Parts className={styles.status} parts={statusOf(row, filter)} />}
      {showPayload && <Parts className={styles.values} parts={valuesOf(row, filter)} />}
    </div>
  );
}

function Parts({ className, parts }: { readonly className: string | undefined; readonly parts: readonly ReactNode[] }) {
  if (parts.length === 0) return null;
  return (
    <div className={className}>
      {parts.map((part, index) => (
        // biome-ignore lint/suspicious/noArrayIndexKey: the parts have no identity and no state.
        <Fragment key={index}>
          {index > 0 && ' · '}
          {part}
        </Fragment>
      ))}
    </div>
  );
}

/** The step is left out if the error begins by naming it. */
function statusOf(row: Row, filter: JobFilter | undefined): ReactNode[] {
  const { step, lastError, progress } = row;
  const wait = waitOf(row);
  const parts: ReactNode[] = [];
  if (wait !== undefined) {
    parts.push(
      <span className={styles.waits}>
        <VisibleText text={text.wait(wait)} />
        {wait.kind === 'receive' && (
          <>
            {' '}
            {text.upTo} <Until atMs={row.runAtMs} due="0 s" />
          </>
        )}
      </span>,
    );
  } else if (step !== undefined && !lastError?.message.startsWith(`The step "${step.name}"`)) {
    parts.push(
      <span className={classNames(styles.step, row.state === 'leased' && styles.runs)} title={visibleText(step.name)}>
        <VisibleText text={text.step(step.name)} />
      </span>,
    );
  }
  if (lastError !== undefined) {
    parts.push(
      <ErrorText error={lastError} isFinal={row.state === 'dead'} wanted={filter?.errorText ?? filter?.text} />,
    );
  }
  if (progress !== undefined && parseFraction(progress) === undefined) {
    parts.push(<VisibleText text={text.progress(progress)} />);
  }
  return parts;
}

/** The step in which a job sleeps, or waits for a message or for other jobs. */
export function waitOf({ state, step }: Row): CurrentStep | undefined {
  const isWait = step?.state === 'waiting' && step.kind !== 'run' && step.kind !== 'transaction';
  return isWait && state === 'scheduled' ? step : undefined;
}

interface ErrorTextProps {
  readonly error: NonNullable<JobRow['lastError']>;
  readonly isFinal: boolean;
  readonly wanted: string | undefined;
}

/** The class would push the message out of view, so it is shown only if there is no message or the search found it. */
function ErrorText({ error, isFinal, wanted }: ErrorTextProps) {
  const whole = `${error.class}: ${error.message}`;
  const needsClass = error.message === '' || (matchIn(whole, wanted) !== null && !matchIn(error.message, wanted));
  return (
    <span className={isFinal ? styles.died : styles.failed} title={visibleText(whole)}>
      <MarkedText text={needsClass ? whole.replace(/: $/, '') : error.message} wanted={wanted} />
    </span>
  );
}

function valuesOf(row: Row, filter: JobFilter | undefined): ReactNode[] {
  const { payloadValues = [], payloadPreview = formatBytes(row.payloadBytes) } = row;
  if (payloadValues.length === 0) return /^(\{\}|\[\]|0 B|)$/.test(payloadPreview) ? [] : [visibleText(payloadPreview)];
  return payloadValues.map(({ path, text: value, isMatch }) => {
    const key = labelOf(path);
    return (
      // biome-ignore lint/correctness/useJsxKeyInIterable: `Parts` gives each part its key.
      <span title={visibleText(value)}>
        {key !== '' && <bdi>{visibleText(key)}&nbsp;</bdi>}
        {isMatch ? (
          <MarkedText text={value} wanted={filter?.text ?? value} />
        ) : (
          <VisibleText text={shortened(value) || '""'} />
        )}
      </span>
    );
  });
}

/** Untrusted text in which the first occurrence of `wanted` is highlighted, ignoring case. */
function MarkedText({ text: whole, wanted }: { readonly text: string; readonly wanted: string | undefined }) {
  const match = matchIn(whole, wanted);
  if (match === null) return <VisibleText text={whole} />;
  return (
    <bdi>
      {visibleText(whole.slice(0, match.index))}
      <mark>{visibleText(match[0])}</mark>
      {visibleText(whole.slice(match.index + match[0].length))}
    </bdi>
  );
}

function matchIn(whole: string, wanted: string | undefined): RegExpExecArray | null {
  return wanted ? new RegExp(wanted.normalize().replace(/[$()*+.?[\\\]^{|}]/g, '\\$&'), 'iu').exec(whole) : null;
}
