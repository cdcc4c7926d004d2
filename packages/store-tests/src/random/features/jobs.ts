import assert from 'node:assert/strict';
import { CancelJob, Snooze, UnrecoverableError } from '@holdfast/contract';
import { Queue } from '@holdfast/core';
import type { Cluster } from '../cluster.js';
import type { Feature } from '../feature.js';
import { debounceKeyOf, describe, type ModelJob } from '../model.js';
import { type Process, unlessTransferred } from '../process.js';
import { BY, JOB_NAMES, QUEUES } from '../scenario.js';
import { lookAlikeStack } from './facts.js';

const DEBOUNCES = [{ onConflict: 'debounce' }, { onConflict: 'debounce', delayMsMax: 200 }] as const;

/** Enqueues, reschedules and runs jobs. None starts early, after its expiry, or beside one that it follows. */
export function jobs(cluster: Cluster): Feature {
  const { random, scenario, clock, model } = cluster;
  const dueAtMs = new Map<ModelJob, number>();

  function work(process: Process): void {
    const { handlers } = process;
    const errors = [new Error('Failed.'), new UnrecoverableError('Failed for good.')];
    for (const error of errors) error.stack = lookAlikeStack(scenario);
    for (let count = random.below(5); count > 0 && handlers.length > 0; count--) {
      const [end] = handlers.splice(random.below(handlers.length), 1);
      end!(
        random.chance(0.55)
          ? undefined
          : random.pick([...errors, ...errors, ...errors, new CancelJob(), new Snooze(50)]),
      );
    }
    const queues = random.chance(0.7) ? QUEUES : [scenario.queue()];
    process.claim({ queues, limit: 1 + random.below(8), ...random.pick([{}, { names: JOB_NAMES }, { names: ['x'] }]) });
  }

  return {
    operations: [
      { weight: 12, run: (process) => enqueue(cluster, process) },
      { weight: 8, run: (process) => replace(cluster, process) },
      { weight: 3, run: (process) => reschedule(cluster, process) },
      { weight: 50, run: work },
      { weight: 3, run: () => checkHalfDone(cluster) },
    ],
    onStored(job) {
      const { delayMs = 0, dedupe } = job.stored;
      const latestMs = job.createdAtMs + (dedupe?.delayMsMax ?? Number.POSITIVE_INFINITY);
      dueAtMs.set(job, Math.min(clock.now() + delayMs, latestMs));
    },
    onCall({ method, args, result }) {
      if (method === 'reschedule' && result.done > 0 && 'ids' in args[0])
        dueAtMs.set(model.job(args[0].ids[0]!), args[1]);
      if (method !== 'runNow' || args[1].actor !== BY.actor || result.done === 0 || !('ids' in args[0])) return;
      for (const id of args[0].ids) dueAtMs.set(model.job(id), clock.now());
    },
    onStatus(job) {
      if (job.status !== 'leased') return;
      assert(dueAtMs.get(job)! <= clock.now(), `${job.label} started before its delay had passed.`);
      const running = model.jobs.filter(
        (other) => (other.status === 'leased' || other.isHalfFinished) && isExclusive(other),
      );
      const keys = new Set(running.map(debounceKeyOf));
      assert(keys.size === running.length, `Debounced jobs with one key overlap: ${describe(...running)}.`);
    },
    onHandler({ label, firstClaimAtMs = 0, expiresAtMs }) {
      assert(firstClaimAtMs < expiresAtMs, `${label} ran although it had expired.`);
    },
  };
}

function enqueue({ random, scenario }: Cluster, process: Process): void {
  const options = {
    ...scenario.jobOptions(),
    ...(random.chance(0.3) && { delayMs: random.below(1000) }),
    ...(random.chance(0.2) && { headers: { tenant: 'a' } }),
    ...(random.chance(0.5) && { dedupe: { key: random.pick(['k', 'l']), ...random.pick(DEBOUNCES) } }),
  };
  process.spawn(() => process.queue(scenario.queue()).enqueue(random.pick(JOB_NAMES), scenario.label('job'), options));
}

/** The model follows the corrections that these calls become while their job runs. It dates them when they apply. */
function replace({ random, scenario }: Cluster, process: Process): void {
  const { expiresInMs: _, ...others } = scenario.jobOptions();
  const options = { ...others, dedupe: { key: 'corrected', onConflict: 'replace' } } as const;
  process.spawn(() => process.queue(scenario.queue()).enqueue(random.pick(JOB_NAMES), scenario.label('job'), options));
}

function reschedule({ random, model }: Cluster, process: Process): void {
  const waiting = model.jobs.filter(({ status }) => status === 'waiting' || status === 'suspended');
  if (waiting.length === 0) return;
  const [{ id, queue }, delayMs] = [random.pick(waiting), random.pick([0, random.below(1000)])];
  process.spawn(() => unlessTransferred(process.queue(queue).reschedule([id], { delayMs })));
}

/** A dead job that holds its group is retried even if a job of another group has its key. */
function isExclusive({ holdsDebounceKey, ends, queue, stored }: ModelJob): boolean {
  return holdsDebounceKey && (ends === 0 || queue !== 'hold' || stored.group === undefined);
}

/** A key finds the started job before its follower, and only a completed step or a spawn prevents a replacement. */
async function checkHalfDone({ model, store }: Cluster): Promise<void> {
  for (const job of model.jobs.filter(({ holdsDebounceKey, mark }) => holdsDebounceKey && mark)) {
    const queue = new Queue(job.queue, { store });
    const found = model.job((await queue.jobByKey(job.stored.dedupe!.key))!.id);
    assert(found.mark, `The key of ${describe(job)} finds ${describe(found)}, which has not started.`);
    if (job.mark !== 'working' || job.ends > 0) continue;
    const isHalfDone = (await queue.steps(job.id))?.some(({ state, flowId }) => state === 'completed' || flowId);
    assert(isHalfDone, `${describe(job)} cannot be replaced, although it has completed no step and spawned no job.`);
  }
}
