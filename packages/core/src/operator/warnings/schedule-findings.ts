import type { JobId, ScheduleWarning } from '@holdfast/contract';
import { isUnfinished } from '../../flows/storage/flow-jobs.js';
import { HOUR_MS } from '../../history/slots.js';
import type { Facts } from './facts.js';
import { failureIncident } from './failure-level.js';
import { type Finding, STALL_CONFIRM_MS } from './finding.js';
import { causeOf, lastErrorOf } from './job-failure.js';
import { counted, nameOf, pagePath, summaryOf, withError } from './phrases.js';
import { isActive, stallAtMsOf } from './progress.js';
import { hasWaited } from './stalled-jobs.js';
import { ITEMS_PER_KIND_MAX, LASTING_MS, oldAtMsOf, threshold } from './thresholds.js';
import { explain, stalled, withBlocker } from './waiting-jobs.js';

/** One or two deaths are only a warning if the schedule will soon try again. */
export async function failingSchedules(facts: Facts): Promise<Finding[]> {
  const findings: Finding[] = [];
  for (const { queue, key, failedInRow, jobId, nextAtMs } of facts.failingSchedules) {
    if (failedInRow < threshold(facts, 'scheduleFailures', queue)) continue;
    const job = findings.length < ITEMS_PER_KIND_MAX ? await facts.store.job(jobId) : undefined;
    const runs = `The last ${failedInRow === 1 ? 'run' : counted(failedInRow, 'run')} of the schedule ${key} in ${queue} failed`;
    const isCritical = failedInRow > 2 || nextAtMs - facts.nowMs > HOUR_MS;
    const incident = failureIncident({ queue, name: job?.name });
    const error = lastErrorOf(facts, job);
    findings.push({
      ...scheduleFields(queue, key),
      kind: 'failingSchedule',
      jobName: job?.name,
      cause: causeOf(job),
      severity: isCritical ? 'critical' : 'warning',
      text: withError(job ? `${runs}. ${nameOf(job)} died` : runs, error),
      summary: summaryOf(runs, error),
      alert: { ...(isCritical ? { incident } : { isDaily: true }), evidence: { quotedJobId: jobId } },
    });
  }
  return findings;
}

/** Critical if the job hangs. If it waits or fails, the judgement of its queue decides how serious that is. */
export async function blockedSchedules(facts: Facts): Promise<Finding[]> {
  const { store, queues, leases, scheduleWarnings } = facts;
  const findings: Finding[] = [];
  for (const { queue, key, warnings } of scheduleWarnings.schedules) {
    const skipping = warnings.find((warning) => warning.kind === 'skipping');
    if (skipping === undefined || queues.some(({ name, paused }) => name === queue && paused)) continue;
    const lease = leases.find(({ id }) => id === skipping.jobId);
    if (lease && (await isActive(facts, lease, stallAtMsOf(facts, queue)))) continue;
    const oldAtMs = oldAtMsOf(facts, queue);
    const waiting = await explain(facts, skipping.jobId);
    if (waiting === undefined || !isUnfinished(waiting.job) || waiting.job.enqueuedAtMs > oldAtMs) continue;
    const waitsForFailure = waiting.blocker !== undefined && waiting.blocker.job.id !== skipping.jobId;
    if (!waitsForFailure && (await hasWaited(store, skipping.jobId, oldAtMs))) continue;
    const finding: Finding = {
      ...stalled(queue, [waiting], waiting.job.name),
      ...scheduleFields(queue, key),
      kind: 'blockedSchedule',
      severity: lease ? 'critical' : 'warning',
      text: `The schedule ${key} in ${queue} has skipped ${counted(skipping.ticks, 'tick')}. ${waiting.cause}`,
    };
    findings.push(withBlocker(finding, waiting));
    if (findings.length === ITEMS_PER_KIND_MAX) break;
  }
  return findings;
}

/** Several schedules lead to their list, which has the error of each. */
export async function skippingSchedules(facts: Facts): Promise<Finding[]> {
  const [finding] = schedulesThatAre(facts, 'skipping', 'skipping ticks, because an earlier job has not ended');
  if (finding === undefined) return [];
  const [only, other] = facts.scheduleWarnings.schedules
    .flatMap(({ warnings }) => warnings)
    .filter((warning) => warning.kind === 'skipping');
  return [await withCause(facts, finding, other ? undefined : only?.jobId)];
}

/** Names the failing job that keeps the job `id` from ending, if there is one. */
async function withCause(facts: Facts, finding: Finding, id: JobId | undefined): Promise<Finding> {
  const waiting = id === undefined ? undefined : await explain(facts, id);
  return waiting?.blocker ? withBlocker({ ...finding, text: `${finding.text} ${waiting.cause}` }, waiting) : finding;
}

/** A deployment stops the scheduler together with the workers, so this begins with an early warning too. */
export async function overdueSchedules(facts: Facts): Promise<Finding[]> {
  const [finding] = schedulesThatAre(facts, 'overdue', 'overdue');
  if (finding === undefined) return [];
  const [only, other] = facts.scheduleWarnings.schedules.filter(({ warnings }) =>
    warnings.some(({ kind }) => kind === 'overdue'),
  );
  const isLasting = facts.scheduleWarnings.schedules.some(({ warnings }) =>
    warnings.some((warning) => warning.kind === 'overdue' && facts.nowMs - warning.dueAtMs >= LASTING_MS),
  );
  return [await withCause(facts, { ...finding, isEarly: !isLasting }, other ? undefined : only?.waitingFor)];
}

/** One finding for all of them, because a stopped scheduler makes every schedule overdue. */
export function schedulesThatAre(
  { scheduleWarnings }: Facts,
  warning: ScheduleWarning['kind'],
  problem: string,
): Finding[] {
  const { schedules, relation } = scheduleWarnings;
  const affected = schedules.filter(({ warnings }) => warnings.some(({ kind }) => kind === warning));
  if (affected[0] === undefined) return [];
  const { queue, key } = affected[0];
  const others = `${relation === 'exact' ? '' : 'at least '}${counted(affected.length - 1, 'other')}`;
  return [
    {
      kind: `${warning}Schedules`,
      schedules: { value: affected.length, relation },
      first: { queue, key },
      text: `The schedule ${key} in ${queue} ${affected.length === 1 ? 'is' : `and ${others} are`} ${problem}.`,
      path: affected.length === 1 ? scheduleFields(queue, key).path : '/schedules?view=warnings',
      alert: { confirmMs: STALL_CONFIRM_MS },
    },
  ];
}

export function scheduleFields(queue: string, key: string): Record<'queue' | 'key' | 'subject' | 'path', string> {
  return { queue, key, subject: key, path: pagePath('/schedule', { queue, key }) };
}
