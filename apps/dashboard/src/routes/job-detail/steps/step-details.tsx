import type { JobResponse, PayloadText, ShownStep } from '@holdfast/contract';
import { useState } from 'react';
import { Link } from 'wouter';
import { PayloadView } from '../../../components/data/payload-view.js';
import { StateBadge } from '../../../components/data/state-badge.js';
import { VisibleText } from '../../../components/text/visible-text.js';
import { flowHref } from '../../flows/flow-href.js';
import { ErrorMessage } from '../errors/error-message.js';
import panel from '../job-panel.module.css';
import { Property, Timestamp } from '../job-properties.js';
import { jobText } from '../job-text.js';
import { useOpenJob } from '../open-job.js';
import { SendMessageButton } from './message-dialog.js';
import { RetryStepButton } from './retry-from-dialog.js';
import styles from './steps.module.css';
import { stepStatus, stepsText } from './steps-text.js';

const PREVIEW_LENGTH = 120;

/** Everything that is recorded about a step, and the actions on it. */
export function StepDetails({ job, step }: Pick<JobResponse, 'job'> & { readonly step: ShownStep }) {
  const { kind, state } = step;
  return (
    <div className={styles.step}>
      <dl className={panel.properties}>
        <Property label={stepsText.status} note={step.outcomeUnknown && stepsText.outcomeUnknown}>
          <VisibleText text={stepStatus(step, job.state)} />
        </Property>
        <Property label={jobText.properties.started}>
          <Timestamp atMs={step.startedAtMs} />
        </Property>
        {state === 'waiting' && <Wait step={step} />}
      </dl>
      {step.error && state !== 'completed' && <ErrorMessage error={step.error} />}
      {step.isFinal && <p className={styles.meta}>{stepsText.final}</p>}
      {step.result && <Value title={kind === 'receive' ? jobText.payload : jobText.result} value={step.result} />}
      {step.cursor && <Value title={stepsText.cursor} value={step.cursor} />}
      <Outcomes step={step} />
      <p className={styles.actions}>
        {state === 'waiting' && step.messages && <SendMessageButton jobId={job.id} step={step} size="small" />}
        {job.state === 'dead' && step.isFinal && (
          <RetryStepButton job={job} request={{ step: step.name, only: true }} />
        )}
        {job.state === 'dead' && <RetryStepButton job={job} request={{ step: step.name }} />}
        {step.flowId && <Link href={flowHref(step.flowId)}>{stepsText.viewFlow}</Link>}
      </p>
    </div>
  );
}

function Wait({ step: { kind, messages, mailbox, untilMs } }: { readonly step: ShownStep }) {
  return (
    <>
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
      {untilMs !== undefined && (
        <Property label={stepsText.until[kind]}>
          <Timestamp atMs={untilMs} />
        </Property>
      )}
    </>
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
