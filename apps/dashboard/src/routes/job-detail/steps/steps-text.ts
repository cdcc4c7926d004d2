import type { JobState, ShownStep } from '@holdfast/contract';
import { formatCount, formatNoun } from '../../../format/number.js';

const NAMES_SHOWN = 10;

export const stepsText = {
  title: 'All steps',
  status: 'Status',
  loading: 'Loading the steps',
  range: (offset: number, count: number, total: number) =>
    `${formatCount(offset + 1)}–${formatCount(offset + count)} of ${formatCount(total)}`,
  earlier: 'Earlier',
  later: 'Later',
  until: { sleep: 'Wakes', receive: 'Times out', run: 'Next attempt', transaction: 'Next attempt', spawn: 'Due' },
  accepts: 'Waits for',
  key: 'Key',
  cursor: 'Checkpoint',
  retryFrom: {
    button: 'Retry from here',
    title: (step: string) => `Retry from the step ${step}?`,
    description: (kept: number) =>
      `${kept === 0 ? '' : `The job skips ${formatNoun(kept, 'earlier step')}. `}The results of these steps are discarded, but their effects are not undone:`,
    repeated: 'Steps that run again',
    effect(kind: ShownStep['kind'], state: ShownStep['state']): string {
      if (kind === 'receive') return 'waits for another message';
      if (kind === 'spawn') return 'enqueues all of its jobs again';
      return state === 'completed' ? 'had completed, and runs again' : 'runs again';
    },
    confirm: 'Retry',
    done: 'The job was retried',
  },
  retryOnly: {
    button: 'Retry only this step',
    title: (step: string) => `Retry only the step ${step}?`,
    description: () => 'The job is retried, and its completed steps keep their results.',
    later: 'Later steps stay in effect',
    laterNote: (names: readonly string[]) =>
      `Check that none of them has compensated for the failure, as a refund would: ${names.slice(0, NAMES_SHOWN).join(', ')}` +
      (names.length > NAMES_SHOWN ? ` and ${formatCount(names.length - NAMES_SHOWN)} more.` : '.'),
  },
  outcomeUnknown: 'An attempt timed out or was killed, so its effect may have happened.',
  final: 'A later step has started, so retrying the job does not run this one again.',
  viewFlow: 'View flow',
  spawned: ({ completed, total }: NonNullable<ShownStep['spawned']>) =>
    `${formatCount(completed)} of ${formatNoun(total, 'job')} completed`,
  moreJobs: (count: number) => `and ${formatCount(count)} more`,
  send: 'Send message',
  sent: 'Message sent',
  message: 'Message',
  choose: 'Choose a message',
  payload: 'Payload (JSON, optional)',
  toJob: 'The job continues with this message. This cannot be undone.',
  toKey: 'The message goes to the key that this step reads. If several jobs wait on it, only one receives it.',
} as const;

export function stepStatus(step: ShownStep, jobState: JobState): string {
  const failures = step.failures && formatNoun(step.failures, 'failure');
  const unknown = step.outcomeUnknown && 'outcome unknown';
  return [stateText(step, jobState), failures, unknown].filter(Boolean).join(', ');
}

function stateText({ kind, state, message }: ShownStep, jobState: JobState): string {
  if (state === 'started') return jobState === 'leased' ? 'running' : 'interrupted';
  if (state === 'waiting' && kind === 'spawn') return 'waiting for its jobs';
  if (state !== 'completed' || kind !== 'receive') return state;
  return message === undefined ? 'timed out' : `received ${message}`;
}
