import type { FlowRow } from '@holdfast/contract';
import { formatNoun } from '../../../format/number.js';

type Kind = FlowRow['kind'];

export const flowActionText = {
  retry: {
    label: (kind: Kind) => `Retry ${kind}`,
    title: (kind: Kind, name: string) => `Retry the ${kind} ${name}?`,
    description: {
      flow: 'Its dead jobs run again, and the jobs that died of them wait for them again. Completed jobs do not run again.',
      batch:
        'Its dead jobs run again. Completed jobs do not, and neither does a callback that has completed. A batch that was not sealed in time is sealed.',
    },
    done: (jobs: number) => (jobs === 0 ? 'No job was retried' : `${formatNoun(jobs, 'job')} retried`),
    unavailable: 'None of its jobs is dead.',
  },
  cancel: {
    label: (kind: Kind) => `Cancel ${kind}`,
    title: (kind: Kind, name: string) => `Cancel the ${kind} ${name}?`,
    description: {
      flow: 'All of its unfinished and dead jobs are cancelled, and running handlers are signalled to stop. This cannot be undone.',
      batch:
        'Its callback and all of its unfinished and dead jobs are cancelled, and running handlers are signalled to stop. This cannot be undone.',
    },
    done: (jobs: number) => (jobs === 0 ? 'No job was cancelled' : `${formatNoun(jobs, 'job')} cancelled`),
    unavailable: 'All of its jobs have ended.',
  },
  remove: {
    label: (kind: Kind) => `Delete ${kind}`,
    title: (kind: Kind, name: string) => `Delete the ${kind} ${name}?`,
    description: {
      flow: 'The flow, its results and all of its jobs are deleted, including dead ones. This cannot be undone.',
      batch: 'The batch, its callback and all of its jobs are deleted, including dead ones. This cannot be undone.',
    },
    done: (jobs: number) => (jobs === 0 ? 'Deleted' : `Deleted with ${formatNoun(jobs, 'job')}`),
    unavailable: 'It is still running. Cancel it first.',
  },
} as const;
