import type { MouseEvent } from 'react';
import { Link } from 'wouter';
import { MiddleEllipsis } from '../../components/text/middle-ellipsis.js';
import { VisibleText } from '../../components/text/visible-text.js';
import { useOpenJob } from '../job-detail/open-job.js';
import styles from './leases.module.css';

interface JobCellProps {
  readonly id: string;
  readonly name: string;
  /** Shown below the job if the table is too narrow for a column of workers. */
  readonly worker: string;
}

export function JobCell({ id, name, worker }: JobCellProps) {
  const { openId, open, hrefOf } = useOpenJob();
  const openHere = (event: MouseEvent) => {
    event.preventDefault();
    open(id);
  };
  return (
    <>
      <Link
        href={hrefOf(id)}
        data-row-target=""
        aria-current={openId === id ? 'true' : undefined}
        className={styles.link}
        onClick={openHere}
      >
        <span className={styles.name}>
          <VisibleText text={name} />
        </span>
        <span className={styles.id}>
          <VisibleText text={id} />
        </span>
      </Link>
      <div className={styles.jobWorker}>
        <MiddleEllipsis text={worker} />
      </div>
    </>
  );
}
