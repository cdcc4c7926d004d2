import {
  type JobDetail,
  type JobResponse,
  type JobStep,
  type JobStore,
  type Payload,
  UnrecoverableError,
} from '@holdfast/contract';
import { identityOf, stepKeys } from '@holdfast/contract/internal';
import { unreadMessages } from '../../steps/mailboxes.js';
import { findBlockedJobs } from '../../steps/retry/final-failures.js';
import type { RunningStep } from '../../steps/step-runs.js';
import { readSteps } from '../../steps/storage/read-steps.js';
import { hasCallback, hasEnded } from '../../steps/storage/step-records.js';
import { OperatorError } from '../operator-error.js';
import { readProgress } from '../steps/step-progress.js';

const TIMED_CALLBACKS_MAX = 20;
const TIMED_WAITS_MAX = 10;

/** A job's steps, with their values encoded and not redacted. @throws OperatorError if they are damaged */
export async function storedSteps(store: JobStore, job: JobDetail): Promise<JobStep<Payload>[]> {
  try {
    return await readSteps(store, job, (value) => value);
  } catch (error) {
    if (!(error instanceof UnrecoverableError || error instanceof SyntaxError)) throw error;
    // The parser's message quotes recorded values.
    throw new OperatorError('JOB_STATE', 'The recorded steps are damaged. Clone the job to run all steps again.');
  }
}

/** @param steps `undefined` if they could not be read */
export async function summariseSteps(
  store: JobStore,
  job: JobDetail,
  steps: readonly JobStep[] | undefined,
): Promise<Pick<JobResponse, 'steps'>> {
  if (steps === undefined) return { steps: { total: 0, isUnreadable: true } };
  const last = steps.at(-1);
  if (last === undefined) return {};
  const next = steps.find(({ state, isFinal }) => state !== 'completed' && !isFinal);
  const final = steps.findLast(({ isFinal }) => isFinal);
  const [blocked] = job.state === 'dead' ? await findBlockedJobs(store, [job.id]) : [];
  const progress = (await readProgress(store, [job])).get(job.id);
  return {
    steps: {
      total: steps.length,
      resumes: next ? { position: 'at', step: next.name } : { position: 'after', step: last.name },
      ...(final && { finalFailure: final.name }),
      ...(blocked?.step !== undefined && { blockedAt: blocked.step }),
      ...(progress?.hasWorked && { isHalfDone: true }),
    },
  };
}

/** Waits are ranked separately, because they would otherwise displace all of the work. */
export function stepTimes(
  recorded: readonly JobStep[],
  running: readonly RunningStep[],
): Pick<JobResponse, 'stepTimes'> {
  const unrecorded = running.filter(({ name }) => !recorded.some((step) => step.name === name));
  const all = [...recorded, ...unrecorded.map((step): JobStep => ({ ...step, state: 'started' }))];
  if (all.length === 0) return {};
  const lengthOf = ({ startedAtMs, endedAtMs, runMs }: JobStep) =>
    endedAtMs === undefined ? Number.MAX_SAFE_INTEGER - startedAtMs : (runMs ?? endedAtMs - startedAtMs);
  const ranked = [...all].sort((one, other) => lengthOf(other) - lengthOf(one));
  const kept = new Set([
    ...ranked.filter(hasCallback).slice(0, TIMED_CALLBACKS_MAX),
    ...ranked.filter((step) => !hasCallback(step)).slice(0, TIMED_WAITS_MAX),
  ]);
  return {
    stepTimes: all
      .filter((step) => kept.has(step))
      .map((step) => {
        const { name, kind, state, startedAtMs, endedAtMs, failures, runs, runMs } = step;
        const index = recorded.includes(step) ? recorded.indexOf(step) : undefined;
        const runningSinceMs = runningSince(step, running);
        return { name, kind, state, startedAtMs, endedAtMs, failures, runs, runMs, index, runningSinceMs };
      })
      .sort((one, other) => one.startedAtMs - other.startedAtMs),
  };
}

/** The report of another process can be outdated, and describe a call that has since been recorded. */
function runningSince(step: JobStep, running: readonly RunningStep[]): number | undefined {
  const last = step.runs?.at(-1);
  if (last === undefined || hasEnded(step)) return undefined;
  return running.find(({ name, startedAtMs }) => name === step.name && startedAtMs >= last.endedAtMs)?.startedAtMs;
}

export async function unreadMessagesOf(
  store: JobStore,
  job: JobDetail,
  steps: readonly JobStep[],
): Promise<NonNullable<JobResponse['unreadMessages']>> {
  const found: { name: string; atMs: number }[] = [];
  const keyed = steps.flatMap((step) => (hasEnded(step) ? [] : (step.mailbox ?? [])));
  for (const mailbox of new Set([job.id, ...keyed].map(stepKeys.mailbox))) {
    for await (const { name, atMs, identity } of unreadMessages(store, mailbox)) {
      if (identity === undefined || identity === identityOf(job)) found.push({ name, atMs });
    }
  }
  return found.sort((one, other) => one.atMs - other.atMs);
}
