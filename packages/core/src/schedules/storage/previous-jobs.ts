/** Reads what has become of the earlier jobs of schedules, as far as their overlap policies need to know. */
import { type JobDetail, type JobId, type JobState, type JobStore, LogCorruptError } from '@holdfast/contract';
import { hasRecordedSteps, STORE_LIMITS } from '@holdfast/contract/internal';
import { chunksOf } from '../../runtime/chunks.js';
import { type PreviousJobs, previousJobsOf } from '../ticks.js';
import { type ScheduleRecord, unlessEmpty } from './schedule-record.js';

/** Each tick reads their states. A retry of all dead jobs starts with the oldest, so it ends with one of these. */
const DORMANT_JOBS_MAX = 100;
/** Leaves database connections for the application. */
const CONCURRENT_READS = 8;

type State = JobState | 'missing';

interface JobFacts {
  readonly store: JobStore;
  readonly stateOf: (id: JobId) => State;
  readonly retried: ReadonlySet<JobId>;
}

const isLive = (state: State) => state === 'scheduled' || state === 'ready' || state === 'leased';

export async function readPreviousJobs(store: JobStore, records: readonly ScheduleRecord[]): Promise<PreviousJobs[]> {
  const states = new Map<JobId, State>();
  for (const ids of chunksOf(records.flatMap(checkedJobsOf), STORE_LIMITS.entriesMax)) {
    for (const [index, state] of (await store.jobStates(ids)).entries()) states.set(ids[index]!, state);
  }
  const stateOf = (id: JobId) => states.get(id)!;
  // A job can die and be retried between two ticks.
  const retried = await retriedAmong(
    store,
    records.flatMap(previousJobsOf).filter((id) => isLive(stateOf(id))),
  );
  return Promise.all(records.map((record) => classified(record, { store, stateOf, retried })));
}

async function classified(record: ScheduleRecord, { store, stateOf, retried }: JobFacts): Promise<PreviousJobs> {
  const previous = previousJobsOf(record).filter((id) => isLive(stateOf(id)));
  const isDormant = (id: JobId) =>
    stateOf(id) === 'dead' || (isLive(stateOf(id)) && (retried.has(id) || record.dormantJobIds?.includes(id)));
  const dormant = checkedJobsOf(record).filter(isDormant);
  let retriedJobId = dormant.find((id) => stateOf(id) === 'ready' || stateOf(id) === 'leased');
  // The previous job keeps its protection between two steps, as when it waits for its children.
  const newest = record.policy.overlap === 'cancel' ? undefined : previous.find(isDormant);
  if (retriedJobId === undefined && newest !== undefined && (await hasRecordedSteps(store, newest)))
    retriedJobId = newest;

  const [id, ...others] = previous.filter((one) => !isDormant(one));
  const mayBeStranded = id !== undefined && record.renamedAfter?.jobId === id && others.length === 0;
  const isStranded = mayBeStranded && stateOf(id) !== 'leased' && !(await hasRecordedSteps(store, id));
  return {
    liveJob: id === undefined ? undefined : { id, others, isStranded },
    dormantJobIds: unlessEmpty(dormant.slice(0, DORMANT_JOBS_MAX)),
    retriedJobId,
  };
}

/** Newest first. */
function checkedJobsOf(record: ScheduleRecord): JobId[] {
  if (record.policy.overlap === 'allow') return [];
  return [...new Set([...previousJobsOf(record), ...(record.dormantJobIds ?? [])])];
}

async function retriedAmong(store: JobStore, all: readonly JobId[]): Promise<Set<JobId>> {
  const retried = new Set<JobId>();
  // One damaged job must not stop the ticks of all schedules.
  const read = (id: JobId): Promise<JobDetail | undefined> =>
    store.job(id).catch((error) => (error instanceof LogCorruptError ? undefined : Promise.reject(error)));
  for (const ids of chunksOf(all, CONCURRENT_READS)) {
    for (const job of await Promise.all(ids.map(read)))
      if (job?.acts.some(({ act }) => act === 'redrive')) retried.add(job.id);
  }
  return retried;
}
