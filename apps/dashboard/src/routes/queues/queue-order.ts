import type { QueuesQuery } from '@holdfast/contract';

export type QueueOrder = Required<Pick<QueuesQuery, 'sort' | 'reverse'>>;

export const QUEUE_SORTS: readonly QueueOrder['sort'][] = [
  'status',
  'name',
  'ready',
  'leased',
  'retrying',
  'upcoming',
  'dead',
  'completed',
  'oldest',
  'rate',
];
