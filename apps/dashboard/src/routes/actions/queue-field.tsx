import { useId } from 'react';
import { useQueueNames } from '../../api/overview.js';
import { visibleText } from '../../format/untrusted-text.js';
import styles from './action-form.module.css';
import { actionText } from './action-text.js';

interface QueueFieldProps {
  readonly queue: string;
  readonly onQueue: (queue: string) => void;
}

/** Suggests existing queues but accepts any name, because a queue is created by its first job. */
export function QueueField({ queue, onQueue }: QueueFieldProps) {
  const queues = useQueueNames();
  const listId = useId();
  const isNew = queue !== '' && !queues.includes(queue);
  return (
    <>
      <label className={styles.field}>
        <span>{actionText.toQueue}</span>
        <input
          // biome-ignore lint/a11y/noAutofocus: used only as the main field of a dialog.
          autoFocus
          list={listId}
          autoComplete="off"
          spellCheck={false}
          value={queue}
          onChange={(event) => onQueue(event.target.value)}
        />
      </label>
      <datalist id={listId}>
        {queues.map((name) => (
          <option key={name} value={name}>
            {visibleText(name)}
          </option>
        ))}
      </datalist>
      <p role="status" className={styles.hint}>
        {isNew && actionText.newQueue}
      </p>
    </>
  );
}
