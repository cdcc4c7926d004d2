import type {
  FailingJob,
  JobId,
  JobStore,
  Schedule,
  ScheduleDetail,
  ScheduleRow,
  ShownSchedule,
  ShownTickOutcome,
  TickOutcome,
} from '@holdfast/contract';
import { mapInBatches } from '../../runtime/map-in-batches.js';
import { ScheduleNotes } from '../../schedules/storage/schedule-notes.js';
import { jobOf } from '../../schedules/storage/schedule-results.js';
import { exampleJob } from '../redaction/example-job.js';
import type { Redaction } from '../redaction/redaction.js';
import { withStates } from '../steps/step-progress.js';
import { type FailingJobs, retryingFlag } from './failing-jobs.js';
import type { FlowReader } from './flow-reader.js';
import { payloadText } from './payload-text.js';

export interface FailureReaders {
  readonly failing: FailingJobs;
  readonly flows: FlowReader;
}

/** Adds to each schedule its previous job if that is failing, or else a failing job that it waits for. */
export async function withFailingJobs<Row extends Schedule>(
  store: JobStore,
  { failing, flows }: FailureReaders,
  schedules: readonly Row[],
): Promise<(Row & { failing?: FailingJob })[]> {
  const previousJobOf = ({ waitingFor, outcomes }: Schedule): JobId | undefined =>
    waitingFor ?? outcomes.map(jobOf).find((id) => id !== undefined);
  const ids = schedules.flatMap((schedule) => previousJobOf(schedule) ?? []);
  const jobs = await withStates(store, ids);
  const found = await failing.among(jobs);
  const waiting = new Set(jobs.filter(({ state }) => state === 'scheduled').map(({ id }) => id));
  return mapInBatches(schedules, async (schedule) => {
    const id = previousJobOf(schedule) ?? '';
    // A flow that cannot be read must not hide the schedule.
    const descendant = waiting.has(id) && !found.has(id) && (await flows.failingDescendant(id).catch(() => undefined));
    const field = descendant ? { failing: { ...descendant, ancestorId: id } } : await failing.shown(found.get(id));
    return { ...schedule, ...field };
  });
}

/** Rows have no payload and no headers, so they need no redaction. */
export async function scheduleRows(
  store: JobStore,
  readers: FailureReaders,
  schedules: readonly Schedule[],
): Promise<ScheduleRow[]> {
  const withState = await stateAdder(
    store,
    readers.failing,
    schedules,
    schedules.flatMap(({ outcomes }) => outcomes.slice(0, 1)),
  );
  return (await withFailingJobs(store, readers, schedules)).map(
    ({ job, outcomes: [last], actions: _actions, ...row }) => ({
      ...row,
      jobName: job.name,
      ...(last === undefined ? {} : { lastOutcome: withState(last) }),
    }),
  );
}

export async function shownSchedule(
  store: JobStore,
  redaction: Redaction,
  readers: FailureReaders,
  schedule: ScheduleDetail,
): Promise<ShownSchedule> {
  const { payload, ...options } = redactedJob(redaction, schedule);
  const job = {
    ...options,
    payload: { ...payloadText(payload), ...(payload !== schedule.job.payload && { redacted: true }) },
  };
  const outcomes = schedule.outcomes.map(await stateAdder(store, readers.failing, [schedule], schedule.outcomes));
  return { ...(await withFailingJobs(store, readers, [schedule]))[0]!, job, outcomes };
}

/** The job that a schedule enqueues, after redaction. */
export function redactedJob(redaction: Redaction, { job, queue, createdAtMs }: Schedule): Schedule['job'] {
  const { payload, headers, group } = redaction.job(exampleJob({ ...job, queue }, createdAtMs)).job;
  const { headers: _headers, group: _group, ...options } = job;
  return { ...options, payload, ...(headers && { headers }), ...(group !== undefined && { group }) };
}

/** Returns a function that adds to an outcome the state of its job, or the result if the job has been deleted. */
async function stateAdder(
  store: JobStore,
  failing: FailingJobs,
  schedules: readonly Schedule[],
  outcomes: readonly TickOutcome[],
): Promise<(outcome: TickOutcome) => ShownTickOutcome> {
  const ids = [...new Set(outcomes.flatMap((outcome) => jobOf(outcome) ?? []))];
  const states = ids.length === 0 ? [] : await store.jobStates(ids);
  const stateOf = new Map(ids.map((id, index) => [id, states[index]!]));
  const retried = await failing.among(ids.flatMap((id, index) => (states[index] === 'scheduled' ? { id } : [])));
  const stored = states.includes('missing') ? await new ScheduleNotes(store).resultsOf(schedules) : [];
  const resultOf = new Map(stored.flatMap(({ results }) => Object.entries(results.byJob)));
  return (outcome) => {
    const id = jobOf(outcome);
    if (id === undefined) return outcome;
    const jobState = stateOf.get(id)!;
    if (jobState !== 'missing') return { ...outcome, jobState, ...retryingFlag(retried.get(id)) };
    return { ...outcome, jobState: resultOf.get(id) ?? jobState, jobDeleted: true };
  };
}
