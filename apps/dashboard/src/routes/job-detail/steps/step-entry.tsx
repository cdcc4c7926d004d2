import type { JobState, PayloadText, RetryFromBody, ShownStep } from '@holdfast/contract';
import { useEffect, useRef, useState } from 'react';
import { Link } from 'wouter';
import { classNames } from '../../../components/class-names.js';
import { PayloadView } from '../../../components/data/payload-view.js';
import { StateBadge } from '../../../components/data/state-badge.js';
import { Icon } from '../../../components/icon.js';
import { Age } from '../../../components/text/relative-time.js';
import { VisibleText } from '../../../components/text/visible-text.js';
import { formatDuration } from '../../../format/time.js';
import { ActionButton } from '../../actions/action-button.js';
import { flowHref } from '../../flows/flow-href.js';
import panel from '../job-panel.module.css';
import { Property, Timestamp } from '../job-properties.js';
import { jobText } from '../job-text.js';
import { ErrorMessage } from '../job-timeline.js';
import { useOpenJob } from '../open-job.js';
import styles from './steps.module.css';
import { stepStatus, stepsText } from './steps-text.js';

const PREVIEW_LENGTH = 120;
const ICONS = { started: 'leased', waiting: 'scheduled', completed: 'completed', failed: 'dead' } as const;

interface StepEntryProps {
  readonly step: ShownStep;
  readonly jobState: JobState;
  /** Each new value scrolls to the step, focuses it and expands its result. */
  readonly selection: object | undefined;
  readonly onSend: () => void;
  readonly onRetry: (request: RetryFromBody) => void;
}

export function StepEntry({ step, jobState, selection, onSend, onRetry }: StepEntryProps) {
  const { state, startedAtMs, endedAtMs } = step;
  const item = useReveal(selection);
  return (
    <li ref={item} tabIndex={selection && -1} className={styles.step}>
      <span className={classNames(styles.marker, styles[state])}>
        <Icon name={state === 'started' && jobState !== 'leased' ? 'warning' : ICONS[state]} size={16} />
      </span>
      <p className={styles.head}>
        <span>
          <strong>
            <VisibleText text={step.name} />
          </strong>{' '}
          <span className={styles[state]}>
            <VisibleText text={stepStatus(step, jobState)} />
          </span>
        </span>
        <span className={styles.duration}>
          {endedAtMs !== undefined && formatDuration(step.runMs ?? endedAtMs - startedAtMs)}
          {state === 'waiting' && <Age atMs={startedAtMs} />}
        </span>
      </p>
      <p className={styles.meta}>
        <code>{step.kind}</code> · <Timestamp atMs={startedAtMs} />
      </p>
      {step.error && state !== 'completed' && <ErrorMessage error={step.error} />}
      {step.outcomeUnknown && <p className={styles.meta}>{stepsText.outcomeUnknown}</p>}
      {step.isFinal && <p className={styles.meta}>{stepsText.final}</p>}
      {state === 'waiting' && <Wait step={step} onSend={onSend} />}
      {step.result && <Value title={step.kind === 'receive' ? jobText.payload : jobText.result} value={step.result} />}
      {step.cursor && <Value title={stepsText.cursor} value={step.cursor} />}
      <Outcomes step={step} />
      {step.flowId && (
        <Link className={styles.link} href={flowHref(step.flowId)}>
          {stepsText.viewFlow}
        </Link>
      )}
      {jobState === 'dead' && (
        <p className={styles.actions}>
          {step.isFinal && (
            <ActionButton requiredRole="admin" size="small" onAction={() => onRetry({ step: step.name, only: true })}>
              {stepsText.retryOnly.button}
            </ActionButton>
          )}
          <ActionButton requiredRole="admin" size="small" onAction={() => onRetry({ step: step.name })}>
            {stepsText.retryFrom.button}
          </ActionButton>
        </p>
      )}
    </li>
  );
}

function useReveal(selection: object | undefined) {
  const item = useRef<HTMLLIElement>(null);
  const revealed = useRef<object>(undefined);
  useEffect(() => {
    // The same selection returns whenever a running job's new steps have shifted the page.
    if (selection === undefined || selection === revealed.current) return;
    revealed.current = selection;
    item.current?.querySelector('details')?.setAttribute('open', '');
    item.current?.focus({ preventScroll: true });
    item.current?.scrollIntoView({ block: 'center' });
  }, [selection]);
  return item;
}

function Wait({ step: { kind, messages, mailbox, untilMs }, onSend }: Pick<StepEntryProps, 'step' | 'onSend'>) {
  if (untilMs === undefined) return null;
  return (
    <div className={styles.wait}>
      <dl className={panel.properties}>
        {messages && (
          <Property label={stepsText.accepts}>
            <VisibleText text={messages.join(' or ')} />
          </Property>
        )}
        {mailbox && (
          <Property label={stepsText.key}>
            <code>
              <VisibleText text={mailbox.key} />
            </code>
          </Property>
        )}
        <Property label={stepsText.until[kind]}>
          <Timestamp atMs={untilMs} />
        </Property>
      </dl>
      {messages && (
        <ActionButton requiredRole="admin" size="small" variant="primary" onAction={onSend}>
          {stepsText.send}
        </ActionButton>
      )}
    </div>
  );
}

/** One line that expands. The whole value is parsed and rendered only then. */
function Value({ title, value }: { readonly title: string; readonly value: PayloadText }) {
  const [isOpen, setOpen] = useState(false);
  return (
    <details className={styles.details} onToggle={(event) => setOpen(event.currentTarget.open)}>
      <summary>
        {title}{' '}
        <code>
          <VisibleText text={value.text.slice(0, PREVIEW_LENGTH)} />
        </code>
      </summary>
      {isOpen && (
        <PayloadView title={title} size={jobText.bytes(value.bytes)} payload={value} text={jobText.payloadView} />
      )}
    </details>
  );
}

function Outcomes({ step: { spawned, outcomes = [] } }: { readonly step: ShownStep }) {
  const { hrefOf } = useOpenJob();
  if (spawned === undefined) return null;
  return (
    <details className={styles.details}>
      <summary>{stepsText.spawned(spawned)}</summary>
      <ul className={styles.outcomes}>
        {outcomes.map(({ jobId, state, result, resultLost, error }) => (
          <li key={jobId}>
            <StateBadge state={state} /> <Link href={hrefOf(jobId)}>{jobId}</Link>
            {error && <ErrorMessage error={error} />}
            {result && <Value title={jobText.result} value={result} />}
            {resultLost && <p className={styles.meta}>{jobText.resultLost}</p>}
          </li>
        ))}
        {spawned.total > outcomes.length && <li>{stepsText.moreJobs(spawned.total - outcomes.length)}</li>}
      </ul>
    </details>
  );
}
