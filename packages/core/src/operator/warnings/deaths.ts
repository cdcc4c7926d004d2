/** The warnings about dead jobs, whatever their share. */
import type { ShownDeadGroup } from '@holdfast/contract';
import { stepsOfError } from '@holdfast/contract/internal';
import { STORE_LIMITS } from '@holdfast/contract/rules';
import type { Tally } from '../../history/recent-work.js';
import { DAY_MS } from '../../steps/storage/step-records.js';
import { allGroups } from '../redaction/error-groups.js';
import { deadJobsKeptMs, type Facts, findTally, hasSucceededSince, SCAN_MAX } from './facts.js';
import type { Finding, OpenAlert } from './finding.js';
import { counted, firstFew, pagePath, queuePath, withError } from './phrases.js';
import { talliesOf } from './tallies.js';
import { RECENT_MS } from './thresholds.js';

/** One finding for each error. The deaths of dependants add nothing to that of their cause. */
export async function newErrors(facts: Facts): Promise<Finding[]> {
  const findings: Finding[] = [];
  for (const group of facts.errors.groups.filter(({ errorClass }) => errorClass !== 'DependencyDead')) {
    const { fingerprint, errorClass, message, count, firstDeadAtMs, lastDeadAtMs } = group;
    const open = facts.openAlerts.find(({ evidence }) => evidence?.fingerprint === fingerprint);
    const sinceMs = open?.evidence?.sinceMs ?? Math.max(0, Math.floor(facts.nowMs - RECENT_MS));
    const { jobs, ...where } = await deathsSince(facts, group, sinceMs);
    const names = [...new Set(where.names.map(({ name }) => name))];
    const queues = [...new Set(where.queues.map(({ queue }) => queue))];
    findings.push({
      kind: 'newError',
      error: {
        fingerprint,
        errorClass,
        message,
        count,
        firstDeadAtMs,
        lastDeadAtMs,
        queues: group.queues,
        names: group.names,
      },
      subject: fingerprint,
      jobName: names.length === 1 ? names[0] : undefined,
      step: stepsOfError(group).at(-1),
      text: `${jobs} (${firstFew(names)}) in ${firstFew(queues)} died of ${errorClass}${message && `: ${message}`}`,
      path: pagePath('/jobs', { state: 'dead', q: `cause:${fingerprint}` }),
      alert: { isDaily: true, evidence: { fingerprint, sinceMs }, queue: queues.length === 1 ? queues[0] : undefined },
    });
  }
  return findings;
}

/** Leaves out the group's older dead letters. */
async function deathsSince(
  { store }: Facts,
  group: ShownDeadGroup,
  sinceMs: number,
): Promise<{ jobs: string; names: readonly { name: string }[]; queues: readonly { queue: string }[] }> {
  if (group.firstDeadAtMs >= sinceMs) return { ...group, jobs: counted(group.count, 'job') };
  const filter = { state: 'dead', errorFingerprint: group.fingerprint, updatedFromMs: sinceMs } as const;
  const { rows, next } = await store.browse(filter, { limit: STORE_LIMITS.pageRowsMax, scanMax: SCAN_MAX });
  const jobs = `${next === undefined ? '' : 'At least '}${counted(Math.max(1, rows.length), 'job')}`;
  return rows.length === 0 ? { ...group, jobs } : { jobs, names: rows, queues: rows };
}

/** The recent deaths that only the workers' record knows about, because retention has already deleted the jobs. */
export async function deletedDeadJobs(facts: Facts): Promise<Finding[]> {
  const findings: Finding[] = [];
  for (const summary of facts.queues) {
    const { name: queue, counts } = summary;
    if (counts.dead > 0 || deadJobsKeptMs(facts, queue) >= RECENT_MS) continue;
    const deathsOf = ({ intervals }: Tally): number =>
      intervals.reduce((sum, [atMs, , , dead]) => sum + (facts.nowMs - atMs < RECENT_MS ? dead : 0), 0);
    const tallies = (await talliesOf(facts, summary)).filter((tally) => deathsOf(tally) > 0);
    const whole = findTally(tallies, { queue });
    if (whole === undefined) continue;
    const names = tallies.flatMap(({ name }) => name ?? []);
    const error = whole.failure?.error && facts.redaction.stepError(undefined, whole.failure.error);
    const text = withError(
      `${queue} does not keep its dead jobs. ${counted(deathsOf(whole), 'job')} (${firstFew(names)}) died`,
      error,
    );
    const jobName = names.length === 1 ? names[0] : undefined;
    findings.push({ kind: 'deletedDeadJobs', queue, jobName, text, path: queuePath(queue), alert: { isDaily: true } });
  }
  return findings;
}

/** Deaths are over when a job of the same name has succeeded since, or a person has retried or deleted the jobs. */
export async function haveDeathsEnded(
  facts: Facts,
  { queue, jobName, firedAtMs, evidence }: OpenAlert,
): Promise<boolean> {
  const { store, nowMs } = facts;
  const group = (await allGroups(store)).find(({ fingerprint }) => fingerprint === evidence?.fingerprint);
  if (group !== undefined) {
    if (group.lastDeadAtMs < (evidence?.sinceMs ?? 0)) return true;
    if (nowMs - group.lastDeadAtMs < RECENT_MS) return false;
    const last = group.samples[0] === undefined ? undefined : await store.job(group.samples[0]);
    return hasSucceededSince(facts, last ?? { ...group.queues[0]!, ...group.names[0]! }, group.lastDeadAtMs);
  }
  const wasRetained = nowMs < firedAtMs - RECENT_MS + deadJobsKeptMs(facts, queue);
  if (queue === undefined || wasRetained || nowMs - firedAtMs > DAY_MS) return true;
  return hasSucceededSince(facts, { queue, name: jobName }, firedAtMs);
}
