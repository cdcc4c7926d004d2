/** The groups that a pause or a dead job stops. No alert names a group, because its key may identify a customer. */
import type { JobStore, QueuePause, QueueSummary } from '@holdfast/contract';
import { LIMITS_NAMESPACE, parseLimitEntry, readPrefix } from '@holdfast/contract/internal';
import type { Facts } from './facts.js';
import type { Finding } from './finding.js';
import { causeOf, lastErrorOf } from './job-failure.js';
import { jobPath } from './job-paths.js';
import { counted, duration, nameOf, queuePath, summaryOf, withError } from './phrases.js';
import { isForgotten, RECENT_MS } from './thresholds.js';

type GroupPauses = Map<string, QueuePause[]>;

/** Critical once a job waits behind a dead one. Until then, the alert about the death suffices for a while. */
export async function heldGroups(facts: Facts, { name: queue }: QueueSummary): Promise<Finding[]> {
  const { store, views, redacted, holdingQueues } = facts;
  if (!holdingQueues.has(queue)) return [];
  const { groups, total } = await views.limits.unredactedGroups({ queue, limit: 1, heldByDeadJob: true });
  const job = groups[0]?.head && (await store.job(groups[0].head.id));
  if (job === undefined) return [];
  const first = { group: await redacted.groupKey(queue, groups[0]!), jobId: job.id, waiting: groups[0]!.waiting };
  const ofAll = `Dead jobs hold ${total.relation === 'exact' ? '' : 'at least '}${counted(total.value, 'ordered group')} in ${queue}. Retry or delete them.`;
  const ofOne = `A dead job holds the group ${first.group} in ${queue}, with ${counted(first.waiting, 'job')} waiting. Retry or delete it.`;
  const text = total.value === 1 ? ofOne : ofAll;
  const error = lastErrorOf(facts, job);
  return [
    {
      kind: 'groupsHeldByDeadJobs',
      queue,
      groups: total,
      first,
      jobName: job.name,
      cause: causeOf(job),
      severity: first.waiting > 0 ? 'critical' : 'warning',
      text,
      summary: summaryOf(text, error),
      path: total.value === 1 ? jobPath(job.id) : `${queuePath(queue)}&groups=held`,
      alert: {
        confirmMs: first.waiting > 0 ? 0 : RECENT_MS,
        evidence: { quotedJobId: job.id },
        text: withError(`${ofAll} ${nameOf(job)} died`, error),
      },
    },
  ];
}

export async function pausedGroups(facts: Facts): Promise<Finding[]> {
  return [...(await readGroupPauses(facts.store))].map(([queue, pauses]) => {
    const forgotten = pauses.find((pause) => isForgotten(facts, queue, pause));
    const text = `${queue} has ${counted(pauses.length, 'paused group')}.`;
    const finding = { kind: 'pausedGroups', queue, text, path: `${queuePath(queue)}&section=groups` } as const;
    if (forgotten === undefined) return finding;
    const reminder = `A pause without an end began ${duration(facts.nowMs - forgotten.sinceMs)} ago.`;
    return { ...finding, forgotten: true, severity: 'warning', text: `${text} ${reminder}` };
  });
}

async function readGroupPauses(store: JobStore): Promise<GroupPauses> {
  const byQueue: GroupPauses = new Map();
  for await (const { entries, nowMs } of readPrefix(store, LIMITS_NAMESPACE, 'group/')) {
    for (const { target, settings } of entries.map(({ key, value }) => parseLimitEntry(key, value))) {
      const { paused } = settings;
      if (target.kind !== 'group' || paused === undefined || (paused.untilMs ?? Infinity) <= nowMs) continue;
      byQueue.getOrInsert(target.queue, []).push(paused);
    }
  }
  return byQueue;
}
