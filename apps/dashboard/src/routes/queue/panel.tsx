import { type ReactNode, useId, useState } from 'react';
import { classNames } from '../../components/class-names.js';
import { Button } from '../../components/controls/button.js';
import table from '../../components/data/table.module.css';
import styles from './queue.module.css';
import { queueText } from './queue-text.js';

const INITIAL_ROWS = 6;

interface PanelProps {
  readonly title: string;
  /** Describes the data behind the panel, or why there is none. */
  readonly note: string;
  readonly children?: ReactNode;
}

export function Panel({ title, note, children }: PanelProps) {
  const titleId = useId();
  return (
    <section className={classNames(table.frame, styles.panel)} aria-labelledby={titleId}>
      <header className={styles.panelHeader}>
        <h2 id={titleId}>{title}</h2>
        <p className={styles.note}>{note}</p>
      </header>
      {children}
    </section>
  );
}

/** The first rows of a long list, and a button that reveals the rest. */
export function useFirstRows<Row>(all: readonly Row[]): { readonly rows: readonly Row[]; readonly more: ReactNode } {
  const [expanded, setExpanded] = useState(false);
  const rows = expanded ? all : all.slice(0, INITIAL_ROWS);
  const more = rows.length < all.length && (
    <div className={styles.more}>
      <Button variant="quiet" size="small" onClick={() => setExpanded(true)}>
        {queueText.showMore(all.length - rows.length)}
      </Button>
    </div>
  );
  return { rows, more };
}
