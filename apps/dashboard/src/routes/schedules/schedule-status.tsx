import type { ScheduleRow, ShownTickOutcome } from '@holdfast/contract';
import { classNames } from '../../components/class-names.js';
import { StateBadge } from '../../components/data/state-badge.js';
import badge from '../../components/data/state-badge.module.css';
import table from '../../components/data/table.module.css';
import { Icon, type IconName } from '../../components/icon.js';

type Condition = ScheduleRow['status'] | ScheduleRow['warnings'][number]['kind'];

const BADGES: Readonly<Record<Condition, readonly [icon: IconName, colour: string | undefined]>> = {
  active: ['scheduled', badge.scheduled],
  paused: ['pause', badge.ready],
  finished: ['completed', badge.cancelled],
  overdue: ['warning', badge.dead],
  skipping: ['warning', badge.retrying],
  undeclared: ['warning', badge.retrying],
};

/** Shows the schedule's first warning, or its status if it has none. */
export function ScheduleBadge({ schedule }: { readonly schedule: Pick<ScheduleRow, 'status' | 'warnings'> }) {
  const condition = schedule.warnings[0]?.kind ?? schedule.status;
  const [icon, colour] = BADGES[condition];
  return (
    <span className={classNames(badge.badge, colour, badge.plain)}>
      <Icon name={icon} size={13} />
      <span>{condition === 'undeclared' ? 'not declared' : condition}</span>
    </span>
  );
}

/** The current state of the job that an outcome names. */
export function OutcomeJobState({ outcome }: { readonly outcome: ShownTickOutcome }) {
  const { jobState: state, retrying } = outcome;
  if (state === undefined) return null;
  return state === 'missing' ? (
    <span className={table.muted}>deleted</span>
  ) : (
    <StateBadge state={retrying ? 'retrying' : state} />
  );
}
