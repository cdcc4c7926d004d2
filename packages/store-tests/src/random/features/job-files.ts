import assert from 'node:assert/strict';
import type { JobDetail } from '@holdfast/contract';
import { DEFAULT_BACKOFF, levelsOf } from '@holdfast/contract/internal';
import { Queue } from '@holdfast/core';
import { exportJobs, importJobs, matchingJobs } from '@holdfast/core/internal/operator';
import { memoryStore, SeededRandom, VirtualClock } from '@holdfast/testing';
import type { Cluster } from '../cluster.js';
import type { Feature } from '../feature.js';
import { describe } from '../model.js';

/** An export that is imported into another store brings the independent jobs, and frees none from its dependencies. */
export function jobFiles(cluster: Cluster): Feature {
  async function exportAndImport(): Promise<void> {
    const nowMs = cluster.clock.now();
    const queue = cluster.scenario.queue();
    const target = memoryStore({ clock: new VirtualClock({ wallMs: nowMs }), random: new SeededRandom(1) });
    const file: Buffer[] = [];
    for await (const line of await exportJobs(cluster.store, { queue }, { format: 'jsonl' }))
      file.push(Buffer.from(line));
    const options = { nowMs, preview: false, includeFinished: true };
    const preview = await importJobs(target, () => file, { ...options, preview: true });
    const report = await importJobs(target, () => file, options);
    assert.deepEqual(report, { ...preview, status: 'imported' }, 'An import differed from its preview.');
    const { behindSkipped } = report;
    assert.equal((await importJobs(target, () => file, options)).created, 0, 'A repeated import added jobs.');
    const runnable = new Map<unknown, JobDetail>();
    for await (const { id, suspended } of matchingJobs(target, {})) {
      const copy = await target.job(id);
      if (copy && !suspended) runnable.set(copy.payload, copy);
    }
    await target.close();
    for (const job of cluster.model.jobs.filter((job) => job.queue === queue)) {
      const isRunnable = runnable.has(job.stored.payload);
      // The ticks of a schedule can share a payload.
      const isUnique = cluster.model.jobs.every((other) => other === job || other.label !== job.label);
      const original = isRunnable && isUnique && (await cluster.store.job(job.id));
      if (original) {
        const copy = runnable.get(job.stored.payload)!;
        const { backoff = DEFAULT_BACKOFF } = copy;
        assert.deepEqual(backoff, original.backoff ?? DEFAULT_BACKOFF, `${describe(job)} lost its backoff.`);
        const [found, expected] = [copy, original].map(keptFacts);
        assert.deepEqual(found, expected, `${describe(job)} was imported with the facts ${JSON.stringify(found)}.`);
      }
      if (job.status === 'suspended' || job.status === 'failed') {
        assert(!isRunnable, `After an import, ${describe(job)} would run without its dependencies.`);
      } else if (job.usesSteps) {
        const steps = await new Queue(queue, { store: cluster.store }).steps(job.id);
        assert(!(isRunnable && isUnique && steps?.length), `After an import, ${describe(job)} would repeat its steps.`);
      } else if (!job.stored.suspended && !job.stored.dedupe && job.expiresAtMs > nowMs) {
        assert(
          isRunnable || (behindSkipped > 0 && job.stored.group !== undefined),
          `An export and import lost ${describe(job)}.`,
        );
      }
    }
  }

  return { operations: [{ weight: 1, run: exportAndImport }] };
}

/** An import counts the expiry from its own time. */
function keptFacts(job: JobDetail): unknown[] {
  const { expiresInMs: _, ...meta } = job.meta ?? {};
  return [levelsOf(job), meta, job.headers];
}
