import assert from 'node:assert/strict';
import type { Alert, AlertMessage, AttentionItem, JobRow } from '@holdfast/contract';
import { findStalledJob, Operator } from '@holdfast/core/internal/operator';
import type { Cluster } from '../cluster.js';
import type { Feature } from '../feature.js';
import { isUnfinished } from '../model.js';
import type { Process } from '../process.js';
import { QUEUES } from '../scenario.js';

/** Enough checks to notice that a condition has ended, to clear it and to send the waiting messages. */
const FINAL_CHECKS = 5;
const BACKLOG_MS = 60_000;
const STALLS = ['oldBacklog', 'nobodyWorks', 'failingJobs', 'longRunning', 'snoozingJobs'];
/** Outlasts the time for which a past event is a warning. */
const FINAL_PAUSE_MS = 2 * 3_600_000;

/** A receiver that fails at random sees each alert fire once and clear once, and finally agrees with the store. */
export function alerts(cluster: Cluster): Feature {
  const monitored = new WeakSet<Process>();
  const received = new Map<string, AlertMessage>();
  const firingIds = new Map<string, string>();
  const severities = new Map<string, string>();
  const operatorOf = ({ store, clock }: Process | Cluster) => new Operator({ store, clock, warn: assert.fail });
  let isReliable = false;

  function receive(message: AlertMessage): void {
    const earlier = received.get(message.id);
    assert.deepEqual(message, earlier ?? message, 'A retry changed the message.');
    if (earlier !== undefined) return;
    received.set(message.id, message);
    // Each process reports an unresponsive store on its own.
    for (const { id, key, severity, clearedAtMs } of message.alerts.filter(({ kind }) => kind !== 'storeNotOpen')) {
      const isFiring = clearedAtMs === undefined;
      assert(!isFiring || !severities.has(id), `The alert ${key} is sent again under an id that a pager would ignore.`);
      assert.equal(severity, severities.get(id) ?? severity, `The alert ${key} has changed its severity.`);
      severities.set(id, severity);
      assert(severity === 'warning' || !key.endsWith(':early-warning'), `The early warning ${key} pages.`);
      assert.equal(firingIds.get(key) ?? (isFiring && id), id, `The alert ${key} is repeated or out of order.`);
      if (isFiring) firingIds.set(key, id);
      else firingIds.delete(key);
    }
  }

  function monitor(process: Process): void {
    if (monitored.has(process)) return;
    monitored.add(process);
    let hasJustFailed = false;
    const deliver = (message: AlertMessage) => {
      process.spawn(async () => receive(message));
      // Repeated failures would be printed as a failing task.
      hasJustFailed = !isReliable && !hasJustFailed && cluster.random.chance(0.3);
      if (hasJustFailed) throw new Error('The response was lost.');
    };
    operatorOf(process).alerts.monitor({ deliver, label: 'random', clock: process.clock });
  }

  return {
    operations: [
      { weight: 1, run: monitor },
      { weight: 1, run: (process) => silence(cluster, process, [...firingIds.keys()]) },
      { weight: 4, run: () => checkStalls(cluster) },
    ],
    onWorker: () => monitor(cluster.processes[0]!),
    async checkDrained() {
      isReliable = true;
      for (let check = 0; check < FINAL_CHECKS; check++) {
        await cluster.advance(FINAL_PAUSE_MS);
        await cluster.settle();
      }
      const { alerts: stored, configured } = await operatorOf(cluster).alerts.list({ limit: 200 });
      const expected = stored.filter(({ clearedAtMs }) => clearedAtMs === undefined).map(({ id }) => id);
      assert.deepEqual([...firingIds.values()].sort(), expected.sort(), 'The receiver has missed a change.');
      for (const alert of stored) checkHasWork(cluster, alert);
      if (configured) await checkAreListed(operatorOf(cluster), stored);
    },
  };
}

function silence({ random }: Cluster, process: Process, keys: readonly string[]): void {
  const key = random.pick(['*', ...keys]);
  const durationMs = random.pick([0, BACKLOG_MS, FINAL_PAUSE_MS / 2]);
  // A fault may keep the outcome out of the audit trail, which is a warning.
  const operator = new Operator({ store: process.store, clock: process.clock, warn() {} });
  process.spawn(() => operator.alerts.silence(key, durationMs, { actor: 'random', role: 'operator' }));
}

function checkParts(items: readonly AttentionItem[]): void {
  assert.equal(new Set(items.map(({ id }) => id)).size, items.length, 'A problem is listed twice.');
  for (const [index, { id, partOf }] of items.entries()) {
    const hasWhole = items.slice(0, index).some((other) => other.id === partOf && other.partOf === undefined);
    assert(partOf === undefined || hasWhole, `${id} is part of ${partOf}, which is not an earlier problem.`);
  }
}

async function checkAreListed({ warnings }: Operator, alerts: readonly Alert[]): Promise<void> {
  for (const { queue, severity, text } of alerts.filter(({ clearedAtMs }) => clearedAtMs === undefined)) {
    const { problems } = await warnings.list(queue);
    assert(severity === 'critical' ? problems?.critical : problems, `The dashboard omits an alert: ${text}`);
  }
}

function checkHasWork({ model }: Cluster, { kind, queue, text, clearedAtMs }: Alert): void {
  if (clearedAtMs !== undefined || !['oldBacklog', 'nobodyWorks', 'longRunning', 'snoozingJobs'].includes(kind)) return;
  const hasWork = model.jobs.some((job) => job.queue === queue && (isUnfinished(job) || job.status === 'dead'));
  assert(hasWork, `An alert outlasts its work: ${text}`);
}

/** A job name with a critical failure is not also reported as stalled. */
function isFailing(items: readonly AttentionItem[], job: JobRow | undefined): boolean {
  return items.some(
    (item) =>
      (item.kind === 'failingSteps' || item.kind === 'failureRate' || item.kind === 'failingJobs') &&
      item.severity === 'critical' &&
      item.queue === job?.queue &&
      item.jobName === job.name,
  );
}

/** A ready job that nothing holds on purpose is a warning once it is old. Without old jobs, restarts cause no stall. */
async function checkStalls({ store, clock, model }: Cluster): Promise<void> {
  const oldAtMs = clock.now() - BACKLOG_MS;
  const { warnings, queueList } = new Operator({
    store,
    clock,
    warn: assert.fail,
    thresholds: { backlogMs: BACKLOG_MS },
  });
  const { items } = await warnings.list();
  const listed = await queueList.page({});
  checkParts(items);
  for (const summary of await store.queues(QUEUES)) {
    const { name: queue, paused } = summary;
    const kinds: string[] = items.filter((item) => 'queue' in item && item.queue === queue).map(({ kind }) => kind);
    const isWarned = ['oldBacklog', 'nobodyWorks', 'groupsHeldByDeadJobs'].some((kind) => kinds.includes(kind));
    const stalled = await findStalledJob(store, summary, oldAtMs);
    const isUnhealthy = stalled !== undefined;
    const { rows } = await store.browse({ queue, state: 'ready' }, { limit: 200 });
    const starving = rows.find(
      ({ group, runAtMs, enqueuedAtMs }) => group === undefined && Math.max(runAtMs, enqueuedAtMs) <= oldAtMs,
    );
    assert(paused || !starving || isUnhealthy, `The job ${starving?.id} starves unnoticed.`);
    assert(
      isWarned || !isUnhealthy || isFailing(items, stalled.jobs[0]),
      `The health of ${queue} is down, but it has no warning.`,
    );
    const row = listed.queues.find(({ name }) => name === queue);
    assert(row || !Object.values(summary.counts).some(Boolean), `${queue} has jobs, but is not listed.`);
    assert(row?.problem || !isWarned, `${queue} has a warning, but is listed without a problem.`);
    const hasOldJobs = model.jobs.some((job) => job.queue === queue && isUnfinished(job) && job.storedAtMs <= oldAtMs);
    // Jobs that keep expiring are reported as a backlog, although none of them gets old.
    const hasExpired = (id?: string) =>
      id && model.job(id).status === 'cancelled' && model.job(id).expiresAtMs <= clock.now();
    const stalls = items.filter((item) => 'queue' in item && item.queue === queue && STALLS.includes(item.kind));
    assert(
      hasOldJobs || stalls.every((item) => item.kind === 'oldBacklog' && hasExpired(item.jobId)),
      `${queue} has no old job, but the warnings ${kinds}.`,
    );
  }
}
