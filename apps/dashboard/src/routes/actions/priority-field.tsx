import styles from './action-form.module.css';
import { actionText } from './action-text.js';

const PRIORITY_MAX = 4_294_967_295;

interface PriorityFieldProps {
  readonly priority: string;
  readonly onPriority: (priority: string) => void;
}

export function PriorityField({ priority, onPriority }: PriorityFieldProps) {
  return (
    <label className={styles.field}>
      <span>{actionText.priority}</span>
      <input
        // biome-ignore lint/a11y/noAutofocus: used only as the main field of a dialog.
        autoFocus
        inputMode="numeric"
        autoComplete="off"
        value={priority}
        onFocus={(event) => event.target.select()}
        onChange={(event) => onPriority(event.target.value)}
      />
    </label>
  );
}

export function isPriority(text: string): boolean {
  return /^\d{1,10}$/.test(text) && Number(text) <= PRIORITY_MAX;
}
