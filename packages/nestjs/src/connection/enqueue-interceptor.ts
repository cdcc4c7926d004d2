import { type Enqueued, type NewJob } from '@holdfast/contract';

/**
 * Wraps the storing of jobs by the application's queues and flows. It may change the jobs, but not their number or
 * order, and it sees the results. There are none if the commit of a flow has conflicted.
 */
export type EnqueueInterceptor = <Result extends Pick<Enqueued, 'id'> & Partial<Enqueued>>(
  jobs: readonly NewJob[],
  enqueue: (jobs: readonly NewJob[]) => Promise<Result[]>,
) => Promise<Result[]>;
