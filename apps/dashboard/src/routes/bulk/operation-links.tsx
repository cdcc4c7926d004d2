import type { BulkOperation, JobState, Total } from '@holdfast/contract';
import { Link } from 'wouter';
import { formatCount } from '../../format/number.js';
import { token } from '../jobs/filter/filter-tokens.js';
import { withParams } from '../search-params.js';
import styles from './operation-cards.module.css';

const text = {
  jobs: 'Show jobs',
  diedAgain: ({ value, relation }: Total) => {
    if (relation === 'exact') return `${formatCount(value)} died again`;
    return value === 0 ? 'Check whether any died again' : `At least ${formatCount(value)} died again`;
  },
  unrecorded: 'Whether any died again was not recorded.',
} as const;

/** Links to the jobs that an operation has changed, and to those of a retry that are dead again. */
export function OperationLinks({ operation }: { readonly operation: BulkOperation }) {
  const { id, act, done, jobsRecorded, diedAgain } = operation;
  if (!jobsRecorded) return act.kind === 'redrive' && done > 0 && <p className={styles.detail}>{text.unrecorded}</p>;
  const href = (state?: JobState) => `/jobs${withParams('', { state, q: token('operation', id) })}`;
  return (
    <p className={styles.links}>
      {diedAgain !== undefined && (diedAgain.value > 0 || diedAgain.relation === 'atLeast') && (
        <Link href={href('dead')} className={diedAgain.value > 0 ? styles.diedAgain : undefined}>
          {text.diedAgain(diedAgain)}
        </Link>
      )}
      <Link href={href()}>{text.jobs}</Link>
    </p>
  );
}
