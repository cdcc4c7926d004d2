import { type ReactNode, useEffect, useRef } from 'react';
import { JobPanel } from './job-panel.js';
import styles from './job-split-view.module.css';
import { useOpenJob } from './open-job.js';

/**
 * Shows the open job's panel beside a page, or over it in narrow windows. Closing the panel refocuses the job's row.
 */
export function JobSplitView({ children }: { readonly children: ReactNode }) {
  const { openId, close } = useOpenJob();
  const lastId = useRef(openId);
  useEffect(() => {
    if (openId === undefined && lastId.current !== undefined) focusRow(lastId.current);
    lastId.current = openId;
  }, [openId]);
  return (
    <div className={openId === undefined ? undefined : styles.split}>
      <div className={styles.page}>{children}</div>
      {openId !== undefined && <JobPanel id={openId} onClose={close} />}
    </div>
  );
}

function focusRow(id: string): void {
  document.querySelector<HTMLElement>(`[data-row="${CSS.escape(id)}"] [data-row-target]`)?.focus();
}
