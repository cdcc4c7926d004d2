import type { BulkAction } from '@holdfast/contract';
import { useState } from 'react';
import { ActForm } from '../actions/action-form.js';
import { actText } from '../actions/action-text.js';
import { isPriority, PriorityField } from '../actions/priority-field.js';
import { QueueField } from '../actions/queue-field.js';
import { bulkText } from './bulk-text.js';
import type { OpenAct } from './incomplete-action.js';

interface ChoiceFormProps extends OpenAct {
  readonly onChoose: (act: BulkAction) => void;
  readonly onClose: () => void;
}

/** Asks for the destination queue or new priority, which the server needs before it can plan the action. */
export function ChoiceForm({ kind, onChoose, onClose }: ChoiceFormProps) {
  const [queue, setQueue] = useState('');
  const [priority, setPriority] = useState('');
  const isTransfer = kind === 'transfer';
  const missing = isTransfer ? queue === '' && actText.queueFirst : !isPriority(priority) && actText.priority;
  return (
    <ActForm
      error={null}
      busy={false}
      confirm={bulkText.count}
      unavailable={missing === false ? undefined : missing}
      onSubmit={() => onChoose(isTransfer ? { kind, queue } : { kind, priority: Number(priority) })}
      onClose={onClose}
    >
      {isTransfer ? (
        <QueueField queue={queue} onQueue={setQueue} />
      ) : (
        <PriorityField priority={priority} onPriority={setPriority} />
      )}
    </ActForm>
  );
}
