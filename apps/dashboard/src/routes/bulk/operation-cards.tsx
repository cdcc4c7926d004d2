import type { BulkOperation } from '@holdfast/contract';
import { useQuery, useQueryClient } from '@tanstack/react-query';
import { useEffect } from 'react';
import { invalidateAfterAction } from '../../api/actions.js';
import { isFinished, operationQuery } from '../../api/bulk.js';
import { classNames } from '../../components/class-names.js';
import { Button } from '../../components/controls/button.js';
import { ProgressBar } from '../../components/feedback/progress-bar.js';
import { Icon, type IconName } from '../../components/icon.js';
import { VisibleText } from '../../components/text/visible-text.js';
import { useShortcuts } from '../../keyboard/shortcuts.js';
import { OPERATION_REFRESH_MS, useRefresh } from '../../live/refresh.js';
import { useServerNow } from '../../live/server-now.js';
import { useActionDialog } from '../actions/action-dialog-provider.js';
import { staleText, staleTotal } from '../actions/stale-text.js';
import { bulkText } from './bulk-text.js';
import styles from './operation-cards.module.css';
import { useOperationControl } from './operation-control.js';
import { OperationLinks } from './operation-links.js';
import { unwatchOperation, useWatchedOperations } from './watched-operations.js';

const DISMISS_AFTER_MS = 12_000;

/** Progress cards for the operations started from this tab. Operations run on the server and outlive the tab. */
export function OperationCards() {
  const watched = useWatchedOperations();
  return (
    <ul className={styles.list} aria-label={bulkText.operations}>
      {watched.map((id) => (
        <li key={id}>
          <OperationCard id={id} />
        </li>
      ))}
    </ul>
  );
}

function OperationCard({ id }: { readonly id: string }) {
  const { data, error } = useQuery(operationQuery(id, useRefresh(OPERATION_REFRESH_MS)));
  const operation = data?.operation;
  const finished = operation !== undefined && isFinished(operation);
  const hasStaleJobs = operation !== undefined && staleTotal(operation.skipped) > 0;
  const needsAttention = hasStaleJobs || (operation !== undefined && hasProblem(operation));
  const client = useQueryClient();
  useEffect(() => {
    if (finished) invalidateAfterAction(client);
  }, [finished, client]);
  useEffect(() => {
    if (!finished || needsAttention) return undefined;
    const timer = setTimeout(() => unwatchOperation(id), DISMISS_AFTER_MS);
    return () => clearTimeout(timer);
  }, [finished, needsAttention, id]);
  if (operation === undefined) return error === null ? null : <UnknownCard id={id} error={error} />;
  return (
    <div className={classNames(styles.card, styles[hasProblem(operation) ? 'failed' : operation.status])}>
      <span className={styles.icon}>
        <Icon name={iconOf(operation)} />
      </span>
      <div className={styles.text}>
        <Headline operation={operation} />
        {finished ? <Outcome operation={operation} /> : <Progress operation={operation} />}
        <OperationLinks operation={operation} />
        {finished && hasStaleJobs && <RetryStale operation={operation} />}
        {!finished && error !== null && <PollError error={error} />}
      </div>
      {!finished && <Abort operation={operation} />}
      {(finished || error !== null) && <Dismiss id={id} />}
    </div>
  );
}

/** The card for an operation that was started but whose progress never loaded. */
function UnknownCard({ id, error }: { readonly id: string; readonly error: Error }) {
  return (
    <div className={styles.card}>
      <span className={styles.icon}>
        <Icon name="warning" />
      </span>
      <div className={styles.text}>
        <p role="status">{bulkText.started}</p>
        <PollError error={error} />
      </div>
      <Dismiss id={id} />
    </div>
  );
}

/** Only the polling failed: the operation continues on the server. */
function PollError({ error }: { readonly error: Error }) {
  return (
    <p className={styles.detail}>
      {bulkText.progressUnavailable} <VisibleText text={error.message} />
    </p>
  );
}

/** The live region changes only with the status. Announcing each countdown tick would drown out everything else. */
function Headline({ operation }: { readonly operation: BulkOperation }) {
  const { status } = operation;
  const isWaiting = status === 'waiting';
  return (
    <>
      <p role="status" className={isWaiting ? styles.visuallyHidden : undefined}>
        {isWaiting ? bulkText.soon(operation) : bulkText[status](operation)}
      </p>
      {isWaiting && <Countdown operation={operation} />}
    </>
  );
}

function Countdown({ operation }: { readonly operation: BulkOperation }) {
  const nowMs = useServerNow();
  return <p>{bulkText.waiting(operation, operation.startsAtMs - nowMs)}</p>;
}

function Outcome({ operation }: { readonly operation: BulkOperation }) {
  const detail = operation.problem ?? bulkText.skipped(operation);
  return detail === undefined ? null : (
    <p className={styles.detail}>
      <VisibleText text={detail} />
    </p>
  );
}

/** Opens a new preview, because the selection may match other jobs by now. */
function RetryStale({ operation: { id, act, selection, skipped } }: { readonly operation: BulkOperation }) {
  const openDialog = useActionDialog();
  if (act.kind !== 'redrive') return null;
  const target = { action: { ...act, includeStale: true }, selection };
  return (
    <p className={styles.offer}>
      <Button size="small" onClick={() => openDialog({ kind: 'bulk', target, onDone: () => unwatchOperation(id) })}>
        {staleText.retry(staleTotal(skipped))}
      </Button>
    </p>
  );
}

function Progress({ operation }: { readonly operation: BulkOperation }) {
  return (
    <>
      <ProgressBar value={operation.done} max={operation.planned} label={bulkText.progress(operation)} />
      <p className={styles.detail}>{bulkText.progress(operation)}</p>
    </>
  );
}

/** Labelled "Undo" before the operation starts and "Abort" afterwards. */
function Abort({ operation }: { readonly operation: BulkOperation }) {
  const step = useOperationControl(operation.id);
  const abort = () => step.send('abort');
  useShortcuts(operation.status === 'waiting' ? { u: abort } : {});
  return (
    <Button size="small" disabled={step.busy} onClick={abort}>
      {operation.status === 'waiting' ? bulkText.undo : bulkText.abort}
    </Button>
  );
}

function Dismiss({ id }: { readonly id: string }) {
  return (
    <Button variant="quiet" size="small" square aria-label={bulkText.dismiss} onClick={() => unwatchOperation(id)}>
      <Icon name="close" />
    </Button>
  );
}

function hasProblem({ status, diedAgain }: BulkOperation): boolean {
  return status === 'failed' || (diedAgain?.value ?? 0) > 0;
}

function iconOf(operation: BulkOperation): IconName {
  const { status } = operation;
  if (hasProblem(operation)) return 'warning';
  if (status === 'done') return 'completed';
  if (status === 'aborted') return 'cancelled';
  return status === 'running' ? 'leased' : 'pause';
}
