import type {
  EntryStore,
  JobDetail,
  JobId,
  Schedule,
  ScheduleDetail,
  ScheduleRow,
  ShownSchedule,
  ShownTickOutcome,
  TickOutcome,
} from '@holdfast/contract';
import { payloadText } from '../jobs/payload-text.js';
import type { Redaction } from '../redaction/redaction.js';

type JobStates = Pick<EntryStore, 'jobStates'>;

/** Rows have no payload and no headers, so they need no redaction. */
export async function scheduleRows(store: JobStates, schedules: readonly Schedule[]): Promise<ScheduleRow[]> {
  const withState = await stateAdder(
    store,
    schedules.flatMap(({ outcomes }) => outcomes.slice(0, 1)),
  );
  return schedules.map(({ job, outcomes: [last], actions: _actions, ...row }) => ({
    ...row,
    jobName: job.name,
    ...(last === undefined ? {} : { lastOutcome: withState(last) }),
  }));
}

export async function shownSchedule(
  store: JobStates,
  redaction: Redaction,
  schedule: ScheduleDetail,
): Promise<ShownSchedule> {
  const { job: redacted, payloadRedacted } = redaction.job(exampleJob(schedule));
  const { headers: _headers, ...options } = schedule.job;
  const job = {
    ...options,
    payload: { ...payloadText(redacted.payload), ...(payloadRedacted ? { redacted: true } : {}) },
    ...(redacted.headers === undefined ? {} : { headers: redacted.headers }),
  };
  return { ...schedule, job, outcomes: schedule.outcomes.map(await stateAdder(store, schedule.outcomes)) };
}

/** A job like those of the schedule, so that the application's `redact(job)` hides the same values in both. */
function exampleJob({ queue, job, createdAtMs }: Schedule): JobDetail {
  const { name, payload, headers, group, priority = 0, maxAttempts = null } = job;
  return {
    ...{ id: '', queue, name, state: 'scheduled', priority, attempts: 0, maxAttempts, attemptLog: [], acts: [] },
    ...{ enqueuedAtMs: createdAtMs, runAtMs: createdAtMs, updatedAtMs: createdAtMs },
    ...{ payload, payloadBytes: Buffer.byteLength(payload) },
    ...(headers === undefined ? {} : { headers }),
    ...(group === undefined ? {} : { group }),
  };
}

/** Reads the states of the outcomes' jobs in one call, and returns a function that adds its state to an outcome. */
async function stateAdder(
  store: JobStates,
  outcomes: readonly TickOutcome[],
): Promise<(outcome: TickOutcome) => ShownTickOutcome> {
  const ids = [...new Set(outcomes.flatMap((outcome) => jobOf(outcome) ?? []))];
  const states = ids.length === 0 ? [] : await store.jobStates(ids);
  const stateOf = new Map<JobId | undefined, ShownTickOutcome['jobState']>(ids.map((id, index) => [id, states[index]]));
  return (outcome) => {
    const jobState = stateOf.get(jobOf(outcome));
    return jobState === undefined ? outcome : { ...outcome, jobState };
  };
}

function jobOf(outcome: TickOutcome): JobId | undefined {
  if (outcome.kind === 'missed') return undefined;
  return outcome.kind === 'skipped' ? outcome.previousJobId : outcome.jobId;
}
