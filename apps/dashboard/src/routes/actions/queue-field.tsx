import type { QueueNameVerdict } from '@holdfast/contract';
import { useQuery } from '@tanstack/react-query';
import { type ReactNode, type Ref, useEffect, useId, useRef, useState } from 'react';
import { queueVerdictQuery, useQueueNames } from '../../api/overview.js';
import { Button } from '../../components/controls/button.js';
import { visibleName, visibleText } from '../../format/untrusted-text.js';
import form from './action-form.module.css';
import { actionText } from './action-text.js';
import { CheckboxField } from './checkbox-field.js';
import styles from './queue-field.module.css';

const TYPING_MS = 200;

interface QueueField {
  readonly queue: string;
  /** The operator has confirmed a new queue that resembles an existing one. */
  readonly allowNewQueue: boolean;
  /** The server has not judged the name yet. */
  readonly isPending: boolean;
  /** Why the name cannot be submitted yet. An empty name has no problem. */
  readonly problem: string | undefined;
  readonly field: ReactNode;
}

/**
 * Asks for a destination queue. Any name can be typed, because a queue is created by its first job. What the field says
 * about that name is the server's verdict.
 * @param placeholder What an empty field means, if the field is optional. It then does not take the focus.
 */
export function useQueueField(placeholder?: string): QueueField {
  const [queue, setQueue] = useState('');
  const [confirmed, setConfirmed] = useState<string>();
  const input = useRef<HTMLInputElement>(null);
  const queues = useQueueNames();
  const isListed = queues.includes(queue);
  const { verdict, isPending, hasFailed } = useVerdict(queue);
  const allowNewQueue = verdict?.kind === 'misspelled' && confirmed === queue;
  const isCreated = allowNewQueue || (verdict?.kind === 'new' && !isListed);
  const choose = (existing: string) => {
    setQueue(existing);
    // The button that has the focus disappears.
    input.current?.focus();
  };
  const field = (
    <>
      <QueueInput ref={input} queue={queue} queues={queues} placeholder={placeholder} onQueue={setQueue} />
      <div role="status">
        {verdict && 'detail' in verdict && !allowNewQueue && (
          <p className={form.problem}>{visibleText(verdict.detail)}</p>
        )}
        {isCreated && <p className={form.hint}>{actionText.newQueue}</p>}
        {hasFailed && <p className={form.hint}>{actionText.queueNotChecked}</p>}
      </div>
      {verdict?.kind === 'misspelled' && (
        <div className={styles.choices}>
          <Button size="small" onClick={() => choose(verdict.similar)}>
            {actionText.chooseQueue(visibleName(verdict.similar))}
          </Button>
          <CheckboxField
            label={actionText.createQueue(visibleName(queue))}
            checked={allowNewQueue}
            onChecked={(isChecked) => setConfirmed(isChecked ? queue : undefined)}
          />
        </div>
      )}
    </>
  );
  const problem = isPending && !isListed ? actionText.checkingQueue : problemOf(verdict, allowNewQueue);
  return { queue, allowNewQueue, isPending, problem, field };
}

/** Never returns the verdict on an earlier name. */
function useVerdict(queue: string) {
  const [settled, setSettled] = useState('');
  useEffect(() => {
    const timer = setTimeout(() => setSettled(queue), TYPING_MS);
    return () => clearTimeout(timer);
  }, [queue]);
  const { data, isPending, isError } = useQuery({
    ...queueVerdictQuery(queue),
    enabled: queue !== '' && queue === settled,
  });
  return { verdict: data?.verdict, isPending: isPending && queue !== '', hasFailed: isError && data === undefined };
}

function problemOf(verdict: QueueNameVerdict | undefined, allowNewQueue: boolean): string | undefined {
  if (verdict?.kind === 'invalid') return actionText.correctQueue;
  return verdict?.kind === 'misspelled' && !allowNewQueue ? actionText.confirmQueue : undefined;
}

interface QueueInputProps {
  readonly ref: Ref<HTMLInputElement>;
  readonly queue: string;
  readonly queues: readonly string[];
  readonly placeholder: string | undefined;
  readonly onQueue: (queue: string) => void;
}

function QueueInput({ ref, queue, queues, placeholder, onQueue }: QueueInputProps) {
  const listId = useId();
  return (
    <>
      <label className={form.field}>
        <span>{actionText.toQueue}</span>
        <input
          ref={ref}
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
            {visibleName(name)}
          </option>
        ))}
      </datalist>
    </>
  );
}
