import type { GroupDefaults, GroupsResponse, LimitOverride, LimitScope, LimitTarget, Total } from '@holdfast/contract';
import { formatLimits, formatScope } from '../../../format/limit-text.js';
import { formatCount, formatTotal } from '../../../format/number.js';
import { formatMoment } from '../../../format/time.js';
import { visibleName } from '../../../format/untrusted-text.js';
import type { LimitSubject } from './limit-subject.js';

export const limitsText = {
  title: 'Limits',
  note: 'These limits hold across all processes. A job that is held back keeps its place and uses no attempt.',
  summary: (subjects: readonly LimitSubject[]) =>
    subjects
      .map(({ target, limits }) => {
        const words = [limits.ordered && 'in order', formatLimits(limits)].filter(Boolean).join(', ');
        return `${subjectOf(target)}: ${words || 'no limit'}`;
      })
      .join(' · ') || 'None',
  subject: subjectOf,
  shared: 'Shared by all queues that list it.',
  perGroup: 'Counts each group separately, across all queues that list it.',
  ordered: ({ onDead }: GroupDefaults) =>
    `Jobs run one at a time, in order. A dead job ${onDead === 'continue' ? 'does not hold' : 'holds'} its group.`,
  weight: (weight: number) => `Weight ${weight}.`,
  concurrency: 'Concurrency',
  rate: 'Rate',
  none: 'No limit',
  used: (used: number, limit: string) => `${formatCount(used)} of ${limit}`,
  nextStart: 'next start in',
  overridden: 'overridden',
  override: ({ limits, actor, atMs, reason }: LimitOverride, nowMs: number) =>
    `Set to ${formatLimits(limits)} by ${actor} at ${formatMoment(atMs, nowMs)}${reason === undefined ? '' : `: ${reason}`}`,
  hold: (untilMs: number, nowMs: number) =>
    `Held until ${formatMoment(untilMs, nowMs)}, because a handler threw RateLimited.`,
  change: 'Change',
  changeOf: (target: LimitTarget) => `Change limits of ${nameOf(target)}`,
  reset: 'Reset',
  resetOf: (target: LimitTarget) => `Reset limits of ${nameOf(target)}`,
  form: {
    description: (target: LimitTarget) =>
      `The change applies to the next job that starts${target.kind === 'limiter' ? ' in any queue that lists this limiter' : ''}, and outlasts restarts until it is reset. Running jobs continue.`,
    inherit: (target: LimitTarget, value: string | undefined) =>
      `${target.kind === 'group' ? 'Default for groups' : 'As declared'}: ${value ?? 'no limit'}`,
    custom: 'Custom',
    concurrency: 'Jobs at once',
    max: 'Starts',
    period: 'Period in seconds',
    spread: 'Space the starts evenly',
    weight: (inherited: number) => `Weight: jobs per turn (default ${inherited})`,
    save: 'Save',
    saved: (changed: boolean, isReset: boolean) =>
      changed ? `Limits ${isReset ? 'reset' : 'changed'}` : 'Nothing changed',
  },
  problems: {
    concurrency: 'The concurrency must be a whole number, 1 or more.',
    max: 'The number of starts must be a whole number, 1 or more.',
    period: 'The period must be a number of seconds, 0.001 or more.',
    weight: 'The weight must be a whole number from 1 to 100.',
  },
} as const;

export const groupsText = {
  title: 'Groups',
  loading: 'Loading groups',
  summary: (groups: GroupsResponse['groups']) => {
    const counts = {
      'held by a dead job': groups.filter(({ head }) => head?.state === 'dead').length,
      'held by a failing job': groups.filter(({ failing }) => failing).length,
      paused: groups.filter(({ paused }) => paused).length,
      'with changed limits': groups.filter(({ override }) => override).length,
    };
    return Object.entries(counts)
      .flatMap(([condition, count]) => (count > 0 ? `${formatCount(count)} ${condition}` : []))
      .join(', ');
  },
  note: (listed: number, total: Total | undefined) =>
    total === undefined || (total.value <= listed && total.relation === 'exact')
      ? 'Groups, such as tenants, take turns. To pause or limit one that is not listed, type its key.'
      : `${formatCount(listed)} of ${formatTotal(total)} groups: held, paused, then largest. Search to find the others.`,
  search: 'Group key',
  recent: 'In recent jobs:',
  show: 'Groups to show',
  all: 'All groups',
  held: 'Held by a dead job',
  failing: 'Held by a failing job',
  columns: {
    group: 'Group',
    waiting: 'Queued',
    running: 'Running',
    oldest: 'Oldest',
    state: 'State',
    actions: 'Actions',
  },
  empty: 'No group has queued or running jobs.',
  noMatch: 'No group matches.',
  hidden: 'Redaction hides this key, so its group cannot be shown here. Use the command line to pause or limit it.',
  lastJob: {
    searching: 'Looking for a job with this key…',
    failed: 'Could not check whether a job has had this key.',
    found: 'Its newest job',
    enqueued: 'was enqueued',
    ago: 'ago.',
    none: 'No retained job in this queue has exactly this key. Check the spelling.',
  },
  limit: 'Limits',
  pause: 'Pause',
  resume: 'Resume',
  deadJob: 'View the dead job',
} as const;

function subjectOf(target: LimitTarget): string {
  return target.kind === 'limiter'
    ? `Limiter ${target.limiter}`
    : target.kind === 'queue'
      ? 'This queue'
      : 'Each group';
}

function nameOf(target: LimitTarget): string {
  return target.kind === 'groups' ? `each group of ${visibleName(target.queue)}` : formatScope(target as LimitScope);
}
