import type { CurrentStep, JobRow, JobState } from '@holdfast/contract';
import { stateLabel } from '../../format/state-label.js';
import { classNames } from '../class-names.js';
import { Icon } from '../icon.js';
import styles from './state-badge.module.css';

/** A job state, plus kinds of scheduled job: `retrying`, `waiting` in a step, and `suspended` until other jobs end. */
export type DisplayState = JobState | 'retrying' | 'waiting' | 'suspended';

export function displayState(
  job: Pick<JobRow, 'state' | 'suspended'> & { readonly attempts?: number; readonly step?: CurrentStep },
): DisplayState {
  if (job.suspended) return 'suspended';
  if (job.state === 'scheduled' && job.step?.state === 'waiting') return job.step.failures ? 'retrying' : 'waiting';
  return job.state === 'scheduled' && (job.attempts ?? 0) > 0 ? 'retrying' : job.state;
}

/**
 * Shows the state by icon, text and colour, so it does not depend on colour alone. All badges are filled, so they
 * align.
 */
export function StateBadge({ state }: { readonly state: DisplayState }) {
  const look = state === 'waiting' ? 'suspended' : state;
  return (
    <span className={classNames(styles.badge, styles[look])}>
      <Icon name={look} size={13} />
      {stateLabel(state)}
    </span>
  );
}
