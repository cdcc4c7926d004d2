import { type ReactNode, useState } from 'react';
import styles from './fold.module.css';
import { Icon } from './icon.js';

interface FoldProps {
  readonly title: string;
  /** Summarizes the content, so that the reader can decide whether to open it. */
  readonly note?: ReactNode;
  readonly startsOpen?: boolean;
  readonly children: ReactNode;
}

/** A section for details that few readers need. Its content is rendered, and so fetched, only while it is open. */
export function Fold({ title, note, startsOpen = false, children }: FoldProps) {
  const [isOpen, setOpen] = useState(startsOpen);
  return (
    <details className={styles.fold} open={isOpen} onToggle={(event) => setOpen(event.currentTarget.open)}>
      <summary>
        <Icon name={isOpen ? 'down' : 'next'} size={12} />
        <h2>{title}</h2> {note !== undefined && <span className={styles.note}>{note}</span>}
      </summary>
      {isOpen && <div className={styles.content}>{children}</div>}
    </details>
  );
}
