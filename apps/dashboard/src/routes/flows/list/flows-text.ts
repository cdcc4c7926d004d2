import type { FlowState } from '@holdfast/contract';

export const flowsText = {
  title: 'Flows',
  note: 'Flows and batches, newest first',
  loading: 'Loading flows',
  views: 'States of the flows',
  search: 'Name or id',
  createdExample: 'Date or range',
  noMatch: 'No flow matches',
  all: 'All',
  states: {
    running: 'Running',
    completed: 'Completed',
    dead: 'Dead',
    cancelled: 'Cancelled',
  } satisfies Record<FlowState, string>,
  columns: { state: 'State', name: 'Name', kind: 'Kind', bar: 'Progress', jobs: 'Jobs', created: 'Created' },
  unsealed: 'open batch',
  ago: 'ago',
  newer: 'Newer',
  older: 'Older',
  empty: 'No flows yet',
  emptyNote:
    'A flow is a set of jobs that wait for each other, and a batch runs a callback after its jobs. ' +
    'Create them with flows.enqueue() and flows.openBatch().',
  noneInState: (state: FlowState) => `No ${state} flows`,
  retention: 'The option retention.flows sets how long finished flows are kept.',
  noneSoFar: 'No matches so far',
  noneSoFarNote: 'Choose Older to continue the search.',
} as const;
