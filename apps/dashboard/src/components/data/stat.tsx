import type { ReactNode } from 'react';
import { classNames } from '../class-names.js';
import styles from './stat.module.css';

interface StatProps {
  readonly label: string;
  readonly value: ReactNode;
  readonly note?: ReactNode;
  readonly chart?: ReactNode;
  readonly tone?: 'danger' | 'caution' | undefined;
}

/** A labelled number with an optional sparkline. Must be a child of `StatGroup`. */
export function Stat({ label, value, note, chart, tone }: StatProps) {
  return (
    <div className={styles.stat}>
      <dt className={styles.label}>{label}</dt>
      <dd className={styles.body}>
        <span className={classNames(styles.value, tone && styles[tone])}>{value}</span>
        {note !== undefined && <span className={styles.note}>{note}</span>}
        {chart !== undefined && <span className={styles.chart}>{chart}</span>}
      </dd>
    </div>
  );
}

interface StatGroupProps {
  readonly children: ReactNode;
  /** The number of columns in wide windows. Narrow windows always have two. */
  readonly columns: 'three' | 'four' | 'six';
  readonly dimmed: boolean;
}

export function StatGroup({ children, columns, dimmed }: StatGroupProps) {
  return <dl className={classNames(styles.stats, styles[columns], dimmed && styles.dimmed)}>{children}</dl>;
}
