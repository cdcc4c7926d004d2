import { type JobStore, type LeaseExpiry, StoreFullError } from '@holdfast/contract';
import { backgroundTasksOf, storeView } from '@holdfast/contract/internal';
import { memoryStore, SeededRandom, VirtualClock } from '@holdfast/testing';
import { expect, it, onTestFinished, vi } from 'vitest';
import { START_MS } from '../../../test/schedules/schedule-fixture.js';
import { LossReporter } from './loss-reporter.js';
import { describeLosses } from './losses.js';

function setUp() {
  const clock = new VirtualClock({ wallMs: START_MS });
  const store = memoryStore({ clock, random: new SeededRandom(1) });
  const lines: string[] = [];
  const write = (line: string) => void lines.push(line);
  backgroundTasksOf(store).logger = { log: write, warn: write, error: write };
  function start(through: JobStore = store) {
    const reporter = new LossReporter({ store: through, clock, startedAtMs: clock.now() });
    onTestFinished(() => reporter.close());
    return reporter;
  }
  async function claim(worker: string, count: number, leaseMs = 1000, queue = 'mail') {
    await store.enqueue(Array.from({ length: count }, () => ({ queue, name: 'send', payload: '', maxAttempts: 1 })));
    return store.claim({ queues: [queue], worker, limit: count, leaseMs });
  }
  return { clock, store, lines, start, claim };
}

it('warns once for each process, however many others survive or start later', async () => {
  const { clock, lines, start, claim } = setUp();
  for (let survivors = 0; survivors < 3; survivors++) start();
  const [{ id }] = await claim('web:7/mail', 4);
  await claim('web:7/reports', 1, 12_000, 'reports');
  await claim('importer', 1);
  await clock.advance(20_000);
  start();
  await clock.advance(60_000);
  expect(lines).toEqual([
    expect.stringMatching(/^Process web:7 lost its leases.* 5 jobs were interrupted \(0 to be retried, 5 dead\): /),
    expect.stringMatching(/^Worker "importer" lost its leases.* 1 job was interrupted/),
  ]);
  expect(lines[0]).toContain(`${id} (mail/send)`);
  await claim('web:7/mail', 2);
  await clock.advance(10_000);
  expect(lines.slice(2)).toEqual([expect.stringContaining('2 jobs were interrupted')]);
});

it('waits neither for the new leases of a process that is back, nor long for a lease that lasts', async () => {
  const { clock, lines, start, claim } = setUp();
  start();
  await claim('web:7/mail', 1);
  await clock.advance(3000);
  await claim('web:7/mail', 1, 3_600_000);
  await clock.advance(3000);
  expect(lines).toHaveLength(1);
  await claim('web:7/mail', 1);
  await clock.advance(40_000);
  expect(lines).toHaveLength(2);
});

it("ignores gateways' clients and internal queues, and then writes nothing", async () => {
  const { clock, store, lines, start, claim } = setUp();
  const commit = vi.fn();
  start(storeView(store, { commit }));
  await claim('beanstalk@client', 1);
  await claim('web:7/operations', 1, 1000, 'holdfast.operation-runs');
  await clock.advance(60_000);
  expect(await store.leaseExpiries()).toHaveLength(2);
  expect([lines, commit.mock.calls]).toEqual([[], []]);
});

it('warns once on a full disk', async () => {
  const { clock, store, lines, start, claim } = setUp();
  start(storeView(store, { commit: () => Promise.reject(new StoreFullError('test', undefined)) }));
  await claim('web:7/mail', 1);
  await clock.advance(60_000);
  expect(lines).toEqual([expect.stringContaining('1 job was interrupted')]);
});

it('warns at shutdown of what it has not seen yet, and says if the store lists only a part', async () => {
  const { clock, lines, start, claim } = setUp();
  const reporter = start();
  await claim('web:7/mail', 250);
  await clock.advance(2000);
  await reporter.close();
  expect(lines).toEqual([expect.stringContaining('At least 200 jobs were interrupted')]);
});

it('describes a takeover together with the jobs of the previous owner', () => {
  const lease = (worker: string, atMs: number) =>
    ({ id: 'a-1', queue: 'mail', name: 'send', worker, attempt: 1, atMs }) as LeaseExpiry;
  const [from, to] = [7, 8].map((pid) => ({ host: 'web', pid }));
  const interrupted = [lease('later', 11), lease('web:9/mail', 9), lease('named', 9), lease('web:7/mail', 9)];
  const takeovers = [{ atMs: 10, from, to, cause: 'crashed', tookMs: 12 }] as const;
  expect(describeLosses({ expired: [], interrupted, takeovers, isPartial: false })).toEqual([
    expect.stringMatching(/^Process web:7 owned the log.* Process web:8 took over in 12 ms\. 2 jobs were interrupted/),
    expect.stringMatching(/^Worker "later" ended without shutting down.* 1 job/),
    expect.stringMatching(/^Process web:9 ended without shutting down.* 1 job/),
  ]);
});
