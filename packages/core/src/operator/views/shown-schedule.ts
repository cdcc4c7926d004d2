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
import { ScheduleNotes } from '../../schedules/storage/schedule-notes.js';
import { jobOf } from '../../schedules/storage/schedule-results.js';
import { exampleJob } from '../redaction/example-job.js';
import { mapInBatches } from '../redaction/map-in-batches.js';
import type { Redaction } from '../redaction/redaction.js';
import { withStates } from '../steps/step-progress.js';
import { type FailingJobs, retryingFlag } from './failing-jobs.js';
import { payloadText } from './payload-text.js';

/** Adds to each schedule its previous job, if that is failing. */
export async function withFailingJobs<Row extends Schedule>(
  store: JobStore,
  failing: FailingJobs,
  schedules: readonly Row[],
): Promise<(Row & { failing?: FailingJob })[]> {
  const previousJobOf = ({ waitingFor, outcomes }: Schedule): JobId | undefined =>
    waitingFor ?? outcomes.map(jobOf).find((id) => id !== undefined);
  const ids = schedules.flatMap((schedule) => previousJobOf(schedule) ?? []);
  const found = await failing.among(await withStates(store, ids));
  return mapInBatches(schedules, async (schedule) => ({
    ...schedule,
    ...(await failing.shown(found.get(previousJobOf(schedule) ?? ''))),
  }));
}

/** Rows have no payload and no headers, so they need no redaction. */
export async function scheduleRows(
  store: JobStore,
  failing: FailingJobs,
  schedules: readonly Schedule[],
): Promise<ScheduleRow[]> {
  const withState = await stateAdder(
    store,
    failing,
    schedules,
    schedules.flatMap(({ outcomes }) => outcomes.slice(0, 1)),
  );
  return (await withFailingJobs(store, failing, schedules)).map(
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
  failing: FailingJobs,
  schedule: ScheduleDetail,
): Promise<ShownSchedule> {
  const example = exampleJob({ ...schedule.job, queue: schedule.queue }, schedule.createdAtMs);
  const { job: redacted, payloadRedacted } = redaction.job(example);
  const { headers: _headers, group: _group, ...options } = schedule.job;
  const job = {
    ...options,
    payload: { ...payloadText(redacted.payload), ...(payloadRedacted ? { redacted: true } : {}) },
    ...(redacted.headers === undefined ? {} : { headers: redacted.headers }),
    ...(redacted.group === undefined ? {} : { group: redacted.group }),
  };
  const outcomes = schedule.outcomes.map(await stateAdder(store, failing, [schedule], schedule.outcomes));
  return { ...(await withFailingJobs(store, failing, [schedule]))[0]!, job, outcomes };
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
