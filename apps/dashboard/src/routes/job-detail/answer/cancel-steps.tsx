import type { CancelledRun } from '@holdfast/contract';
import { classNames } from '../../../components/class-names.js';
import { VisibleText } from '../../../components/text/visible-text.js';
import { formatClock, isoTime } from '../../../format/time.js';
import { useServerNow } from '../../../live/server-now.js';
import { jobText } from '../job-text.js';
import styles from './cancel-steps.module.css';

interface CancelStep {
  /** `open`: the step has not happened. `ignored`: the handler returned or threw instead of stopping. */
  readonly tone: 'done' | 'open' | 'ignored';
  readonly text: string;
  readonly atMs?: number;
  /** The time since the previous step, or how long the step has been pending. */
  readonly after?: string;
}

const words = jobText.cancelSteps;

/** The progress of cancelling a running job: the request, the signal to the handler, and how the handler ended. */
export function CancelSteps({ run }: { readonly run: CancelledRun }) {
  const nowMs = useServerNow();
  return (
    <ol className={styles.steps} aria-label={jobText.cancelSteps.title}>
      {cancelStepsOf(run, nowMs).map((step) => (
        <li key={step.text} className={classNames(styles.step, styles[step.tone])}>
          <VisibleText text={step.text} /> <When step={step} />
        </li>
      ))}
    </ol>
  );
}

function When({ step: { atMs, after } }: { readonly step: CancelStep }) {
  return (
    <span className={styles.when}>
      {atMs !== undefined && <time dateTime={isoTime(atMs)}>{formatClock(atMs)}</time>}
      {atMs !== undefined && after !== undefined && ' · '}
      {after}
    </span>
  );
}

export function cancelStepsOf(run: CancelledRun, nowMs: number): readonly CancelStep[] {
  const requested: CancelStep = { tone: 'done', text: words.requested, atMs: run.requestedAtMs };
  if (!run.known) return [requested, { tone: 'open', text: words.unknown }];
  return [requested, signalStep(run), ...handlerSteps(run, nowMs)];
}

function signalStep({ requestedAtMs, heardAtMs, endedAtMs }: CancelledRun): CancelStep {
  if (heardAtMs !== undefined) {
    return { tone: 'done', text: words.signalled, atMs: heardAtMs, after: words.later(heardAtMs - requestedAtMs) };
  }
  return { tone: 'open', text: endedAtMs === undefined ? words.notSignalled : words.neverSignalled };
}

function handlerSteps(run: CancelledRun, nowMs: number): readonly CancelStep[] {
  const { requestedAtMs, heardAtMs, endedAtMs, ended, error } = run;
  if (endedAtMs === undefined || ended === undefined) {
    return heardAtMs === undefined
      ? []
      : [{ tone: 'open', text: words.stillRunning, after: words.for(nowMs - heardAtMs) }];
  }
  const text = ended === 'failed' ? words.failed(error?.class ?? '', error?.message ?? '') : words[ended];
  const after = words.later(endedAtMs - (heardAtMs ?? requestedAtMs));
  return [{ tone: ended === 'stopped' ? 'done' : 'ignored', text, atMs: endedAtMs, after }];
}
