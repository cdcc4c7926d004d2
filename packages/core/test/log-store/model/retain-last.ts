import type { Retention } from '@holdfast/contract';

/** Retains the last `count` completed and cancelled jobs per queue, and all dead jobs, without age or size limits. */
export function retainLast(count: number): Retention {
  const bounds = { count, ageMs: null, bytes: null };
  return { completed: bounds, cancelled: bounds, dead: { ...bounds, count: 1e7 }, queues: {} };
}
