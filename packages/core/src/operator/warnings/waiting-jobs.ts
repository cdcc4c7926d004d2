/** The example jobs of a stall, and why they are not running. */
import type { JobDetail, JobRow, QueueSummary, Total, WhyReason } from '@holdfast/contract';
import { whyFacts, whyNotRunning } from '../views/why-not-running.js';
import type { Facts } from './facts.js';
import { type Finding, type JobFinding, STALL_CONFIRM_MS } from './finding.js';
import { failureOf, inStep, type JobFailure } from './job-failure.js';
import { jobPath, jobsPath } from './job-paths.js';
import { counted, duration, nameOf, summaryOf, withError } from './phrases.js';
import { findStalledJob, firstOfEachName } from './stalled-jobs.js';

/** No cause names a group, because its key may be redacted. */
const CAUSES: Partial<Record<WhyReason['kind'], string>> = {
  overdue: 'is due, but no process has made it ready',
  noHandler: 'has no worker that handles it',
  workersPaused: 'waits because its workers are paused',
  workersBusy: 'waits because all workers are busy',
  concurrencyFull: 'is held by a concurrency limit',
  nameConcurrencyFull: 'is held by the concurrency of its name',
  rateLimited: 'is held by a rate limit',
  behindInGroup: 'waits for an earlier job of its ordered group',
  behind: 'waits behind other jobs',
  awaitsTurn: "waits for its group's turn",
  leased: 'is still running',
};

/** A job and why it is not running. */
export interface Waiting {
  readonly job: JobDetail;
  readonly cause: string;
  /** The failing job that it waits for: the first of its ordered group, itself during a backoff, or a descendant. */
  readonly blocker: JobFailure | undefined;
  reason<Kind extends WhyReason['kind']>(kind: Kind): Extract<WhyReason, { kind: Kind }> | undefined;
}

/** One example of each name. See `findStalledJob`. The groups that dead jobs hold have a rule of their own. */
export async function waitingSince(
  facts: Facts,
  summary: QueueSummary,
  atMs: number,
  isWanted: (job: JobRow) => boolean = () => true,
): Promise<Waiting[] | undefined> {
  const found = await findStalledJob(facts.store, summary, atMs, { skipHeldGroups: true });
  if (found === undefined || (found.jobs.length > 0 && !found.jobs.some(isWanted))) return undefined;
  const examples = await Promise.all(firstOfEachName(found.jobs.filter(isWanted)).map(({ id }) => explain(facts, id)));
  return examples.filter((each) => each !== undefined);
}

export function describeBacklog({ nowMs }: Facts, summary: QueueSummary, [example]: readonly Waiting[]): string {
  const { counts, overdue, oldestReadyAtMs = nowMs } = summary;
  const ready = { value: counts.ready, relation: 'exact' } as const;
  const sentences = [
    counts.ready > 0 && `${oldestOf(ready, 'ready job')} has waited ${duration(nowMs - oldestReadyAtMs)}.`,
    overdue && `${oldestOf(overdue.count, 'overdue job')} was due ${duration(nowMs - overdue.sinceMs)} ago.`,
    example?.cause,
  ];
  return sentences.filter(Boolean).join(' ');
}

function oldestOf({ value, relation }: Total, noun: string): string {
  if (relation !== 'exact') return `The oldest of at least ${counted(value, noun)}`;
  return value === 1 ? `Its ${noun}` : `The oldest of ${counted(value, noun)}`;
}

/** The fields that all findings about a stall share. Without a `subject`, the stall is that of the whole queue. */
export function stalled(
  queue: string,
  examples: readonly { job: Pick<JobRow, 'id' | 'name'> & Partial<Pick<JobRow, 'state'>> }[],
  subject?: string,
): JobFinding {
  const job = examples[0]?.job;
  const jobName = examples.length === 1 ? job?.name : undefined;
  const alert = { incident: stallIncident(queue, subject), evidence: { jobId: job?.id }, confirmMs: STALL_CONFIRM_MS };
  // No filter separates overdue jobs from those that are due later.
  const path =
    job?.state === 'scheduled' ? jobPath(job.id) : jobsPath({ queue, state: 'ready', name: subject, job: job?.id });
  return { queue, jobName, subject, jobId: job?.id, severity: 'critical', path, alert };
}

export function stallIncident(queue: string, name: string | undefined): string {
  return JSON.stringify(['stalled', queue, name]);
}

/** If the example of a finding waits for a failing job, adds the error of that job and links to it. */
export function withBlocker(finding: Finding, example: Waiting | undefined): Finding {
  if (example?.blocker === undefined) return finding;
  const { job, error, cause } = example.blocker;
  // The text ends with the example's cause, which the error continues.
  const problem = finding.text.replace(/\.$/, '');
  return {
    ...finding,
    text: withError(problem, error),
    summary: summaryOf(problem, error),
    path: jobPath(job.id),
    cause,
    alert: { ...finding.alert, evidence: { ...finding.alert?.evidence, cause, quotedJobId: job.id } },
  };
}

export async function explain(facts: Facts, id: string): Promise<Waiting | undefined> {
  const { store, views, nowMs } = facts;
  const job = await store.job(id);
  if (job === undefined) return undefined;
  const reasons = whyNotRunning(job, await whyFacts(store, views.limits, job, nowMs));
  const reason: Waiting['reason'] = (kind) =>
    reasons.find((each): each is Extract<WhyReason, { kind: typeof kind }> => each.kind === kind);
  const [first] = reasons;
  const cause = first && CAUSES[first.kind === 'noHandler' && first.pausedWorkers ? 'workersPaused' : first.kind];
  const headId = reason('behindInGroup')?.jobId;
  const isScheduled = job.state === 'scheduled' && reason('overdue') === undefined;
  const awaited = headId === undefined ? (isScheduled ? job : undefined) : await store.job(headId);
  const ofAwaited = await failureOf(facts, awaited);
  const blocker = ofAwaited ?? (awaited === job ? await failureBelow(facts, id) : undefined);
  const predicate = blocker ? describeBlocker(job, blocker, ofAwaited === undefined) : (cause ?? 'is still waiting');
  return { job, cause: `${nameOf(job)} ${predicate}.`, blocker, reason };
}

async function failureBelow(facts: Facts, id: string): Promise<JobFailure | undefined> {
  // A flow that cannot be read must not hide the finding.
  const descendant = await facts.views.flows.failingDescendant(id).catch(() => undefined);
  return descendant && failureOf(facts, await facts.store.job(descendant.id));
}

function describeBlocker(waiting: JobDetail, { job, step }: JobFailure, isSpawned: boolean): string {
  const failure = job.state === 'dead' ? 'died' : `keeps failing${inStep(step)}`;
  const relation = isSpawned ? 'for the spawned' : 'in its ordered group for';
  return job.id === waiting.id ? failure : `waits ${relation} job ${job.id} (${job.name}), which ${failure}`;
}

/** Whether the queue has workers, but none for this name. */
export function lacksHandler({ reason }: Waiting): boolean {
  return Boolean(reason('noHandler')?.queueWorkers);
}
