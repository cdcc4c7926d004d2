import type { QueuesQuery } from '@holdfast/contract';

export type QueueOrder = Required<Pick<QueuesQuery, 'sort' | 'reverse'>>;

export const QUEUE_SORTS: readonly QueueOrder['sort'][] = [
  'status',
  'name',
  'ready',
  'leased',
  'retrying',
  'upcoming',
  // For the links of earlier releases. No column has this order.
  'scheduled',
  'dead',
  'completed',
  'oldest',
  'rate',
];
