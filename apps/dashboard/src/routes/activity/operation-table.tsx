import type { BulkOperation } from '@holdfast/contract';
import { isFinished } from '../../api/bulk.js';
import { classNames } from '../../components/class-names.js';
import table from '../../components/data/table.module.css';
import { ProgressBar } from '../../components/feedback/progress-bar.js';
import { Icon, type IconName } from '../../components/icon.js';
import { Age } from '../../components/text/relative-time.js';
import { VisibleText } from '../../components/text/visible-text.js';
import { visibleText } from '../../format/untrusted-text.js';
import { ActionButton } from '../actions/action-button.js';
import { actionLabels } from '../actions/action-text.js';
import { bulkText, filterSummary } from '../bulk/bulk-text.js';
import { useOperationControl } from '../bulk/operation-control.js';
import { OperationLinks } from '../bulk/operation-links.js';
import styles from './activity.module.css';
import { activityText } from './activity-text.js';

const { columns } = activityText;

export function OperationTable({ operations }: { readonly operations: readonly BulkOperation[] }) {
  return (
    <table className={classNames(table.table, styles.table)} aria-label={activityText.operations}>
      <thead>
        <tr>
          <th scope="col" className={styles.status}>
            {columns.status}
          </th>
          <th scope="col">{columns.action}</th>
          <th scope="col" className={styles.progress}>
            {columns.progress}
          </th>
          <th scope="col" className={styles.by}>
            {columns.by}
          </th>
          <th scope="col" className={classNames(styles.when, table.number)}>
            {columns.when}
          </th>
          <th scope="col" className={styles.controls}>
            <span className={styles.hidden}>{columns.controls}</span>
          </th>
        </tr>
      </thead>
      <tbody>
        {operations.map((operation) => (
          <OperationRow key={operation.id} operation={operation} />
        ))}
      </tbody>
    </table>
  );
}

function OperationRow({ operation }: { readonly operation: BulkOperation }) {
  const { status, act, problem } = operation;
  const skipped = bulkText.skipped(operation);
  return (
    <tr>
      <td className={styles.status}>
        <span className={classNames(styles.badge, styles[status])}>
          <Icon name={ICONS[status]} size={13} />
          {bulkText.statuses[status]}
        </span>
      </td>
      <td className={styles.target}>
        <strong>{actionLabels[act.kind].verb}</strong> <Target operation={operation} />
        <span className={styles.words}>
          {activityText.parameters(act.kind === 'transfer' ? { toQueue: act.queue } : act)}
        </span>
        {operation.reason !== undefined && (
          <span className={styles.reason}>
            <VisibleText text={operation.reason} />
          </span>
        )}
        <OperationLinks operation={operation} />
      </td>
      <td className={styles.progress}>
        <ProgressBar value={operation.done} max={operation.planned} label={bulkText.progress(operation)} />
        <span className={styles.numbers}>{bulkText.progress({ ...operation, skipped: {} })}</span>
        {skipped !== undefined && <span className={styles.numbers}>{skipped}</span>}
        {problem !== undefined && (
          <span className={classNames(styles.numbers, styles.wrong)}>{visibleText(problem)}</span>
        )}
      </td>
      <td className={styles.by} title={visibleText(activityText.by(operation.actor, operation.role))}>
        <VisibleText text={operation.actor} />
      </td>
      <td className={classNames(styles.when, table.number)}>
        <Age atMs={operation.createdAtMs} /> {activityText.ago}
      </td>
      <td className={styles.controls}>{!isFinished(operation) && <Controls operation={operation} />}</td>
    </tr>
  );
}

/** Describes the jobs that an operation applies to. */
function Target({ operation }: { readonly operation: Pick<BulkOperation, 'selection' | 'errorLabel'> }) {
  const { selection, errorLabel } = operation;
  if ('ids' in selection) return <span className={styles.words}>{activityText.ids(selection.ids.length)}</span>;
  return <span className={styles.words}>{filterSummary(selection.filter, errorLabel, selection.except?.length)}</span>;
}

function Controls({ operation }: { readonly operation: BulkOperation }) {
  const { send } = useOperationControl(operation.id);
  const isWaiting = operation.status === 'waiting';
  return (
    <span className={styles.buttons}>
      {!isWaiting && (
        <ActionButton
          requiredRole={operation.status === 'paused' && operation.act.kind === 'remove' ? 'admin' : 'operator'}
          size="small"
          onAction={() => send(operation.status === 'paused' ? 'resume' : 'pause')}
        >
          {operation.status === 'paused' ? bulkText.resume : bulkText.pause}
        </ActionButton>
      )}
      <ActionButton requiredRole="operator" size="small" onAction={() => send('abort')}>
        {isWaiting ? bulkText.undo : bulkText.abort}
      </ActionButton>
    </span>
  );
}

const ICONS: Readonly<Record<BulkOperation['status'], IconName>> = {
  waiting: 'scheduled',
  running: 'leased',
  paused: 'pause',
  done: 'completed',
  aborted: 'cancelled',
  failed: 'warning',
};
