import type { JobDetail, OptionLevels, ShownJob } from '@holdfast/contract';
import { levelsOf, retryLimitOf, withoutMeta } from '@holdfast/contract/internal';
import type { RedactedJob } from '../redaction/redaction.js';
import { payloadText } from './payload-text.js';
import { isLastChance } from './why-not-running.js';

/** A job as REST and the CLI return it, with readable fields in the place of Holdfast's stored facts. */
export function shownJob(stored: JobDetail, { job, payloadRedacted, resultRedacted }: RedactedJob): ShownJob {
  const { payload, result, ...rest } = withoutMeta(job);
  const mark = (isRedacted: boolean) => (isRedacted ? { redacted: true } : {});
  const { state, attempts, attemptLog } = stored;
  // The limit is no secret, and a `redact` function may remove the error that has it.
  const retryLimit = state === 'dead' && attempts > 0 && retryLimitOf(attemptLog.at(-1)?.error ?? {});
  return {
    ...rest,
    optionLevels: optionLevelsOf(stored),
    ...(retryLimit && { retryLimit }),
    ...(isLastChance(stored) && { isLastChance: true }),
    attemptLog: job.attemptLog.map((attempt) => {
      const chunkSize = attempt.error?.chunkSize;
      return chunkSize === undefined ? attempt : { ...attempt, chunkSize };
    }),
    payload: { ...payloadText(payload), ...mark(payloadRedacted) },
    ...(result === undefined ? {} : { result: { ...payloadText(result), ...mark(resultRedacted) } }),
    ...scheduleOf(job),
    ...gatewayOf(job),
  };
}

/** Leaves out the options that the job does not have, and a priority that an operator has changed. */
function optionLevelsOf(job: JobDetail): OptionLevels {
  const isReprioritised = job.acts.some(({ act }) => act === 'reprioritise');
  const values: Record<string, unknown> = { ...withoutMeta(job), backoff: true };
  const has = (option: string) => values[option] !== undefined && !(option === 'priority' && isReprioritised);
  const { attemptLimit } = job.runMeta ?? {};
  const levels = { ...levelsOf(job), ...(attemptLimit && { maxAttempts: attemptLimit.level }) };
  return Object.fromEntries(Object.entries(levels).filter(([option]) => has(option)));
}

function scheduleOf({ meta, acts, queue }: JobDetail): Pick<ShownJob, 'schedule'> {
  if (meta?.schedule === undefined) return {};
  const { key, tickAtMs } = meta.schedule;
  return { schedule: { queue: acts.find(({ act }) => act === 'transfer')?.fromQueue ?? queue, key, tickAtMs } };
}

function gatewayOf({ meta = {} }: JobDetail): Pick<ShownJob, 'gateway'> {
  const { sqsDeduplicationId, sqsTraceHeader, beanstalkTtrSeconds } = meta;
  const sent = Object.entries({ sqsDeduplicationId, sqsTraceHeader, beanstalkTtrSeconds }).filter(([, value]) => value);
  return sent.length === 0 ? {} : { gateway: Object.fromEntries(sent) };
}
