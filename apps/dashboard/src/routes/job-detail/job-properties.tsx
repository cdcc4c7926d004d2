import type { ReactNode } from 'react';
import { formatAge, formatDateTime, isoTime } from '../../format/time.js';
import { useServerNow } from '../../live/server-now.js';
import styles from './job-panel.module.css';

interface PropertyProps {
  readonly label: string;
  readonly note?: string | undefined;
  readonly children: ReactNode;
}

export function Property({ label, note, children }: PropertyProps) {
  return (
    <div className={styles.property}>
      <dt>{label}</dt>
      <dd>
        {children}
        {note !== undefined && <span className={styles.note}>{note}</span>}
      </dd>
    </div>
  );
}

/** An absolute time followed by the relative time. */
export function Timestamp({ atMs }: { readonly atMs: number }) {
  const nowMs = useServerNow();
  const distance = atMs > nowMs ? `in ${formatAge(atMs - nowMs)}` : `${formatAge(nowMs - atMs)} ago`;
  return (
    <time dateTime={isoTime(atMs)}>
      {formatDateTime(atMs)} <span className={styles.muted}>· {distance}</span>
    </time>
  );
}
