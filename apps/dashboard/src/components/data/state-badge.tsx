import type { JobRow, JobState } from '@holdfast/contract';
import { stateLabel } from '../../format/state-label.js';
import { classNames } from '../class-names.js';
import { Icon } from '../icon.js';
import styles from './state-badge.module.css';

/** A job state, plus kinds of scheduled job: `retrying`, and `suspended` until other jobs end. */
export type DisplayState = JobState | 'retrying' | 'suspended';

export function displayState(
  job: Pick<JobRow, 'state' | 'suspended'> & { readonly attempts?: number; readonly retrying?: true },
): DisplayState {
  if (job.suspended) return 'suspended';
  return job.state === 'scheduled' && (job.retrying || (job.attempts ?? 0) > 0) ? 'retrying' : job.state;
}

/** Shows the state by icon, text and colour, so it does not depend on colour alone. */
export function StateBadge({ state }: { readonly state: DisplayState }) {
  return (
    <span className={classNames(styles.badge, styles[state], styles.plain)}>
      <Icon name={state} size={13} />
      <span>{stateLabel(state)}</span>
    </span>
  );
}

/** For a state whose name is beside it. */
export function StateIcon({ state }: { readonly state: DisplayState }) {
  return (
    <span className={classNames(styles.badge, styles[state], styles.plain)}>
      <Icon name={state} size={13} />
    </span>
  );
}
