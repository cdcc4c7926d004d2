import type { ActionOutcome } from '@holdfast/contract';
import { formatCount, formatNoun } from '../../format/number.js';
import { stateLabel } from '../../format/state-label.js';
import { actionLabels, actionText } from '../actions/action-text.js';

export const redriveText = {
  titleOne: 'Retry this job',
  titleMany: (count: number) => `Retry ${formatNoun(count, 'job')}`,
  titleAll: 'Retry all dead jobs',
  titleAllOf: (queue: string) => `Retry all dead jobs in ${queue}`,
  what: actionLabels.redrive.description,
  whatAll: 'Jobs that become dead letters before you confirm are included.',
  scope: 'Scope',
  allQueues: 'all queues',
  close: 'Close',
  confirm: (count: number) => `Retry ${formatNoun(count, 'job')}`,
  one: 'Retry',
  some: (count: number) => `Retry ${formatNoun(count, 'job')}`,
  all: (count: number) => (count === 1 ? 'Retry the dead job' : `Retry all ${formatCount(count)}`),
  tooMany: 'You can retry at most 1,000 selected jobs. Select fewer, or retry all.',
  none: 'There are no dead jobs to retry.',
  done: (outcome: ActionOutcome) => `${formatNoun(outcome.done, 'job')} retried`,
  skipped: (outcome: ActionOutcome) => {
    const parts = Object.entries(outcome.skipped).filter(([, count]) => count > 0);
    const skipped = parts.reduce((total, [, count]) => total + count, 0);
    if (skipped === 0) return undefined;
    const reasons = parts.map(([state, count]) => `${formatCount(count)} ${skipReason(state)}`);
    return `${formatCount(skipped)} skipped: ${reasons.join(', ')}`;
  },
} as const;

function skipReason(state: string): string {
  if (state === 'missing') return 'deleted';
  return state === 'dead' ? actionText.neverRan : `already ${stateLabel(state)}`;
}
