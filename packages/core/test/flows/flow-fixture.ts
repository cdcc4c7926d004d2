import type { JobId, LeasedJob } from '@holdfast/contract';
import { memoryStore, SeededRandom, VirtualClock } from '@holdfast/testing';
import { settled } from '@holdfast/testing/internal';
import { onTestFinished } from 'vitest';
import type { Coordinator } from '../../src/coordinator/coordinator.js';
import { createCoordinator } from '../../src/coordinator/start-coordinator.js';
import { Queue } from '../../src/producer/queue.js';
import { Flows } from '../../src/producer/start-flows.js';
import { startWorker } from '../../src/start-worker.js';
import type { FlowHandler } from '../../src/worker/handlers/handler.js';

export const BY = { actor: 'olga' };
export const HOUR_MS = 3_600_000;
export const DAY_MS = 24 * HOUR_MS;

/** A memory store whose jobs end, and whose coordinator runs, only when the test says so. */
export class FlowFixture {
  readonly clock = new VirtualClock({ wallMs: Date.parse('2027-01-01T00:00:00Z') });
  readonly store = memoryStore({ clock: this.clock, random: new SeededRandom(1) });
  readonly queue = new Queue('work', { store: this.store, defaults: { maxAttempts: 1 } });
  readonly flows = new Flows({ store: this.store });
  readonly coordinator: Coordinator = createCoordinator({ store: this.store, clock: this.clock });

  /** B and C follow A, and D follows both. Each job is named like its key. */
  diamond(ifFailed: 'stop' | 'run' = 'stop') {
    const { queue } = this;
    return {
      a: queue.draft('a', null),
      b: queue.draft('b', null, { after: ['a'] }),
      c: queue.draft('c', null, { after: ['a'] }),
      d: queue.draft('d', null, { after: ['b', 'c'], ifFailed }),
    };
  }

  /** @throws if no job with this name is ready */
  async claim(name: string): Promise<LeasedJob> {
    const [job] = await this.store.claim({
      queues: ['work'],
      names: [name],
      limit: 1,
      leaseMs: HOUR_MS,
      worker: 'test',
    });
    if (job === undefined) throw new Error(`No job named ${name} is ready.`);
    return job;
  }

  async complete(...names: string[]): Promise<void> {
    for (const name of names) {
      await this.store.ack([await this.claim(name)]);
      await this.coordinator.runUntilIdle();
    }
  }

  async kill(name: string): Promise<void> {
    const error = { class: 'Error', message: `${name} failed` };
    // biome-ignore lint/suspicious/noThenProperty: the contract names this field
    await this.store.fail([{ ...(await this.claim(name)), error, then: 'dead' }]);
    await this.coordinator.runUntilIdle();
  }

  async redrive(id: JobId): Promise<void> {
    await this.store.redrive({ ids: [id] }, BY);
    await this.coordinator.runUntilIdle();
  }

  async advance(ms: number): Promise<void> {
    await this.clock.advance(ms);
    await this.coordinator.runUntilIdle();
  }

  /** The state of a flow, followed by those of its members. */
  async states(id: string): Promise<string> {
    const { state, members } = (await this.flows.get(id))!;
    return `${state}: ${members.map((member) => (member.suspended ? 'suspended' : member.state)).join(' ')}`;
  }

  async keys(namespace = 'holdfast.flows'): Promise<string[]> {
    return (await this.store.entries({ namespace, prefix: '', limit: 1000 })).entries.map(({ key }) => key);
  }

  /** Runs a worker, with its own coordinator, until the flow has ended. */
  async work(id: string, handler: FlowHandler): Promise<void> {
    const worker = startWorker({ store: this.store, clock: this.clock, queue: 'work', concurrency: 100, handler });
    onTestFinished(() => worker.close({ graceMs: 0 }));
    while ((await this.flows.list({ state: 'running' })).flows.some((flow) => flow.id === id)) await settled();
    // An idle worker would poll through any time that the test skips.
    await worker.close();
  }
}

export function numbered<Value>(count: number, make: (index: number) => Value): Record<string, Value> {
  return Object.fromEntries(Array.from({ length: count }, (_, index) => [`job-${index}`, make(index)]));
}
