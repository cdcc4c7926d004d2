import { expect, it, onTestFinished, vi } from 'vitest';
import { HeldWorkers } from './held-workers.js';
import { memoryStore } from './memory/memory-store.js';
import { SeededRandom } from './seeded-random.js';
import { VirtualClock } from './virtual-clock.js';

it('holds the workers of many queues without a listener leak warning', async () => {
  const warnings = vi.spyOn(process, 'emitWarning');
  onTestFinished(() => warnings.mockRestore());
  const clock = new VirtualClock();
  const workers = new HeldWorkers(clock);
  const store = workers.hold(memoryStore({ clock, random: new SeededRandom(1) }));
  for (let queue = 0; queue < 20; queue++) {
    void store.claim({ queues: [`queue-${queue}`], limit: 1, leaseMs: 1000, waitMs: 1000, worker: 'tester' });
  }
  await workers.drain();
  expect(warnings).not.toHaveBeenCalled();
});
