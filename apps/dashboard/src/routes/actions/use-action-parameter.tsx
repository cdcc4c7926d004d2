import type { BulkAction, JobRow, TransferBody } from '@holdfast/contract';
import { type ReactNode, useState } from 'react';
import { useServerNow } from '../../live/server-now.js';
import { useSetting } from '../../settings/stored-setting.js';
import { timeZoneSetting } from '../../settings/time-zone.js';
import styles from './action-form.module.css';
import { actionText } from './action-text.js';
import { isPriority, PriorityField } from './priority-field.js';
import { useQueueField } from './queue-field.js';
import { fieldValue, parseField, TimeField } from './time-field.js';

const SUGGESTED_DELAY_MS = 3_600_000;

interface ActionParameter {
  readonly action: BulkAction;
  /** The options that the request needs beside the action. */
  readonly options?: Pick<TransferBody, 'allowNewQueue'>;
  /** Absent if the action has no parameter. */
  readonly field?: ReactNode;
  /** Why the action cannot be submitted yet. */
  readonly problem?: string | undefined;
}

/** Asks for the priority, queue or time that an action needs. Pass `job` if the action applies to only one. */
export function useActionParameter(
  kind: BulkAction['kind'],
  job?: Pick<JobRow, 'queue' | 'priority' | 'runAtMs'>,
): ActionParameter {
  const zone = useSetting(timeZoneSetting);
  const nowMs = useServerNow();
  const [text, setText] = useState(() => {
    if (kind !== 'reschedule') return kind === 'reprioritise' && job ? String(job.priority) : '';
    return fieldValue(job && job.runAtMs > nowMs ? job.runAtMs : nowMs + SUGGESTED_DELAY_MS, zone);
  });
  const destination = useQueueField();
  if (kind === 'reprioritise') {
    return {
      action: { kind, priority: Number(text) },
      field: <PriorityField priority={text} onPriority={setText} />,
      problem: isPriority(text) ? undefined : actionText.priority,
    };
  }
  if (kind === 'transfer') {
    const { queue, allowNewQueue, field, problem } = destination;
    return {
      action: { kind, queue },
      options: allowNewQueue ? { allowNewQueue } : {},
      field,
      problem: queue === '' ? actionText.queueRequired : queue === job?.queue ? actionText.sameQueue : problem,
    };
  }
  if (kind !== 'reschedule') return { action: { kind } };
  const runAtMs = parseField(text, zone);
  const problem = runAtMs >= 0 ? undefined : actionText.timeRequired;
  const field = (
    <>
      <TimeField label={actionText.startTime(actionText.zones[zone])} value={text} onValue={setText} autoFocus />
      <p className={styles.hint}>{problem ?? actionText.startsIn(runAtMs - nowMs)}</p>
    </>
  );
  return { action: { kind, runAtMs }, field, problem };
}
