import type { ActivityEntry, GroupLimits, RedriveOptions } from '@holdfast/contract';
import { formatLimits } from '../../format/limit-text.js';

import { formatCount, formatNoun } from '../../format/number.js';
import { formatAge, formatDateTime } from '../../format/time.js';
import { visibleText } from '../../format/untrusted-text.js';
import { skipReasons } from '../bulk/bulk-text.js';

type ActionParameters = Pick<ActivityEntry['target'], 'toQueue' | 'runAtMs' | 'priority'> & RedriveOptions;

const actionLabels: Readonly<Record<string, string>> = {
  redrive: 'Retry',
  runNow: 'Run now',
  reschedule: 'Reschedule',
  cancel: 'Cancel',
  remove: 'Delete',
  erase: 'Erase',
  drain: 'Cancel waiting jobs',
  reprioritise: 'Change priority',
  transfer: 'Move',
  clone: 'Clone',
  pause: 'Pause',
  resume: 'Resume',
  abort: 'Abort',
  import: 'Import',
  enqueue: 'Enqueue',
  sendMessage: 'Send message',
  retryFromStep: 'Retry from step',
  pauseSchedule: 'Pause schedule',
  resumeSchedule: 'Resume schedule',
  runScheduleNow: 'Run schedule',
  backfill: 'Backfill',
  removeSchedule: 'Remove schedule',
  setLimits: 'Change limits',
  setGroupDefaults: 'Change limits',
  clearHold: 'Clear hold',
  silenceAlert: 'Silence alert',
  unsilenceAlert: 'End silence',
  testAlert: 'Send test alert',
  pauseGroup: 'Pause group',
  resumeGroup: 'Resume group',
  retryFlow: 'Retry flow',
  cancelFlow: 'Cancel flow',
  removeFlow: 'Delete flow',
};

export const activityText = {
  title: 'Activity',
  loading: 'Loading activity',
  operations: 'Operations',
  operationsNote:
    'Bulk actions run on the server in batches. They continue if you close this page or the server restarts.',
  noOperations: 'No operations yet',
  noOperationsNote: 'When you retry, cancel or delete several jobs at once, the progress appears here.',
  columns: {
    status: 'Status',
    action: 'Action',
    target: 'Jobs',
    progress: 'Progress',
    by: 'By',
    when: 'When',
    controls: 'Controls',
  },
  audit: 'Audit trail',
  auditColumns: { when: 'When', by: 'By', action: 'Action', target: 'Target', outcome: 'Outcome', reason: 'Reason' },
  auditRetention: ({ ageMs, count }: { readonly ageMs: number; readonly count: number }) =>
    `Actions taken through this dashboard, its API and the CLI. The latest ${formatCount(count)} are kept for ${formatAge(ageMs)}.`,
  noAudit: 'No actions recorded yet',
  noAuditNote:
    'Actions such as pause, retry and cancel appear here with the user and the reason. Changes made by application code are not listed.',
  action: actionLabel,
  ids: (count: number) => formatNoun(count, 'job'),
  queue: (queue: string) => `queue ${queue}`,
  inQueue: (queue: string) => `in ${queue}`,
  /** The parameters of an action, each of which follows the description of its jobs. */
  parameters: ({ toQueue, runAtMs, priority, resetFailedStep, includeStale }: ActionParameters) =>
    [
      toQueue !== undefined && `to ${visibleText(toQueue)}`,
      runAtMs !== undefined && `to ${formatDateTime(runAtMs)}`,
      priority !== undefined && `to priority ${formatCount(priority)}`,
      resetFailedStep && 'with failed steps reset',
      includeStale && 'including stale jobs',
    ]
      .map((words) => (words ? ` · ${words}` : ''))
      .join(''),
  limitTarget: ({ act, target: { queue, group, limiter } }: ActivityEntry) =>
    [
      act === 'setGroupDefaults' && 'each group',
      group !== undefined && `group ${group}`,
      limiter === undefined ? `queue ${queue}` : `limiter ${limiter}`,
    ]
      .filter(Boolean)
      .join(' of '),
  override: (limits: GroupLimits | null) => formatLimits(limits ?? {}) || 'reset',
  operation: (id: string) => `operation ${id}`,
  by: (actor: string, role: string) => `${actor} (${role})`,
  outcome: ({ status, outcome, spawned, error, uncertain, aborted }: ActivityEntry) => {
    const after = outcome?.done ? ` after ${formatNoun(outcome.done, 'job')}` : '';
    if (status === 'failed') {
      const failed = error === undefined ? `failed${after}` : `failed${after}: ${error}`;
      return uncertain === true ? `${failed}; ${after && 'more '}may have been applied` : failed;
    }
    if (status === 'begun') return 'in progress or interrupted';
    if (aborted) return `aborted${after || ' before any change'}`;
    if (outcome === undefined) return 'done';
    const skipped = outcome.matched - outcome.done;
    const reasons = skipReasons(outcome.skipped);
    const done = `${formatCount(outcome.done)} done${spawned ? ` with ${formatNoun(spawned, 'spawned job')}` : ''}`;
    return skipped === 0 ? done : `${done}, ${formatCount(skipped)} skipped${reasons && ` (${reasons})`}`;
  },
  ago: 'ago',
  previous: 'Newer',
  next: 'Older',
} as const;

/** Operations are recorded as `bulk redrive`, and their controls as `bulk pause`. Unknown actions are shown as is. */
function actionLabel(action: string): string {
  const [, kind] = /^bulk (.+)$/.exec(action) ?? [];
  if (kind === undefined) return actionLabels[action] ?? action;
  const word = actionLabels[kind] ?? kind;
  return ['pause', 'resume', 'abort'].includes(kind) ? `${word} operation` : `Bulk ${word.toLowerCase()}`;
}
