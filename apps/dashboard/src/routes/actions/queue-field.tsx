import { useId } from 'react';
import { useQueueNames } from '../../api/overview.js';
import { visibleText } from '../../format/untrusted-text.js';
import styles from './action-form.module.css';
import { actionText } from './action-text.js';

interface QueueFieldProps {
  readonly queue: string;
  /** What an empty field means, if the field is optional. It then does not take the focus. */
  readonly placeholder?: string;
  readonly onQueue: (queue: string) => void;
}

/** Suggests existing queues but accepts any name, because a queue is created by its first job. */
export function QueueField({ queue, placeholder, onQueue }: QueueFieldProps) {
  const queues = useQueueNames();
  const listId = useId();
  const isNew = queue !== '' && !queues.includes(queue);
  return (
    <>
      <label className={styles.field}>
        <span>{actionText.toQueue}</span>
        <input
          // biome-ignore lint/a11y/noAutofocus: a required queue is the main field of its dialog.
          autoFocus={placeholder === undefined}
          placeholder={placeholder}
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
