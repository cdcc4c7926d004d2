import type { QueueSummary } from '@holdfast/contract';
import { MINUTE_MS } from '../../history/slots.js';
import type { Facts } from './facts.js';
import { EARLY_SUFFIX, type Finding } from './finding.js';
import { advancedAtMs } from './progress.js';
import { configured, LASTING_MS, threshold } from './thresholds.js';
import { describeBacklog, lacksHandler, stalled, type Waiting, waitingSince } from './waiting-jobs.js';

/** A queue that is idle again within this time has not recovered. Its worker is probably in a crash loop. */
const RELAPSE_MS = 3 * MINUTE_MS;

/** Jobs are ready and none runs, although no limit holds them. */
export async function idleQueue(facts: Facts, summary: QueueSummary): Promise<Finding[]> {
  const idleAtMs = facts.nowMs - threshold(facts, 'idleMs', summary.name);
  if (summary.counts.leased > 0 || advancedAtMs(facts, summary) > idleAtMs) return [];
  const runnable = (await waitingSince(facts, summary, idleAtMs))?.filter((each) => !isHeld(each)) ?? [];
  return runnable.every(lacksHandler)
    ? Promise.all(runnable.map((each) => idleFinding(facts, summary, [each], each.job.name)))
    : [await idleFinding(facts, summary, runnable)];
}

/** Critical once the queue has been idle, and a job has waited, for five minutes or for the application's `idleMs`. */
async function idleFinding(
  facts: Facts,
  summary: QueueSummary,
  examples: readonly Waiting[],
  subject?: string,
): Promise<Finding> {
  const { nowMs, work, openAlerts } = facts;
  const { name: queue, counts, oldestReadyAtMs = 0 } = summary;
  const { alert, ...fields } = stalled(queue, examples, subject);
  const earlier = openAlerts.find(({ incident }) => incident === alert?.incident + EARLY_SUFFIX)?.evidence?.idle;
  // Stored evidence is up to a minute old.
  const continues = earlier !== undefined && nowMs - earlier.toMs < RELAPSE_MS + MINUTE_MS;
  const fromMs = continues
    ? earlier.fromMs
    : Math.max(advancedAtMs(facts, summary), work.get(queue)?.releasedAtMs ?? 0);
  const isLasting = async (): Promise<boolean> =>
    nowMs - fromMs >= LASTING_MS && hasLastingWait(facts, summary, examples, subject);
  return {
    ...fields,
    kind: 'nobodyWorks',
    ready: counts.ready,
    oldestReadyAtMs,
    isEarly: configured(facts, 'idleMs', queue) === undefined && !(await isLasting()),
    text: `No job is running in ${queue}. ${describeBacklog(facts, summary, examples)}`,
    alert: { ...alert, evidence: { ...alert?.evidence, idle: { fromMs, toMs: nowMs } }, clearAfterMs: RELAPSE_MS },
  };
}

async function hasLastingWait(
  facts: Facts,
  summary: QueueSummary,
  examples: readonly Waiting[],
  name?: string,
): Promise<boolean> {
  const atMs = facts.nowMs - LASTING_MS;
  if (examples.some(({ job }) => job.runAtMs <= atMs)) return true;
  // In a large backlog, the examples are among the newest jobs that have waited for `idleMs`.
  const older = await waitingSince(facts, summary, atMs);
  if (older === undefined) return false;
  return older.length === 0 || older.some((each) => !isHeld(each) && each.job.name === (name ?? each.job.name));
}

/** Whether a limit, or the backoff of an earlier job in its group, explains why the job is not running. */
function isHeld(waiting: Waiting): boolean {
  const limit = waiting.reason('rateLimited') ?? waiting.reason('concurrencyFull');
  return !lacksHandler(waiting) && (limit !== undefined || waiting.reason('behindInGroup')?.jobState === 'scheduled');
}
