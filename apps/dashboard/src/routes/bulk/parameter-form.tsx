import type { BulkAction } from '@holdfast/contract';
import { useState } from 'react';
import { ActionForm } from '../actions/action-form.js';
import { actionText } from '../actions/action-text.js';
import { isPriority, PriorityField } from '../actions/priority-field.js';
import { QueueField } from '../actions/queue-field.js';
import { bulkText } from './bulk-text.js';
import type { IncompleteAction } from './incomplete-action.js';

interface ParameterFormProps extends IncompleteAction {
  readonly onChoose: (action: BulkAction) => void;
  readonly onClose: () => void;
}

/** Asks for the destination queue or new priority, which the server needs before it can plan the action. */
export function ParameterForm({ kind, onChoose, onClose }: ParameterFormProps) {
  const [queue, setQueue] = useState('');
  const [priority, setPriority] = useState('');
  const isTransfer = kind === 'transfer';
  const missing = isTransfer ? queue === '' && actionText.queueRequired : !isPriority(priority) && actionText.priority;
  return (
    <ActionForm
      error={null}
      busy={false}
      confirm={bulkText.count}
      disabledReason={missing === false ? undefined : missing}
      onSubmit={() => onChoose(isTransfer ? { kind, queue } : { kind, priority: Number(priority) })}
      onClose={onClose}
    >
      {isTransfer ? (
        <QueueField queue={queue} onQueue={setQueue} />
      ) : (
        <PriorityField priority={priority} onPriority={setPriority} />
      )}
    </ActionForm>
  );
}
