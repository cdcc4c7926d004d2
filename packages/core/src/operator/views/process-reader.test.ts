import { memoryStore, SeededRandom, VirtualClock } from '@holdfast/testing';
import { expect, it } from 'vitest';
import { incidentWrite } from '../../history/incidents/incident-table.js';
import { ProcessReader } from './process-reader.js';

function setUp() {
  const clock = new VirtualClock();
  const store = memoryStore({ clock, random: new SeededRandom(1) });
  const reader = new ProcessReader(store, clock);
  const poll = (worker, queue = 'idle', leaseMs = 30_000) =>
    store.claim({ queues: [queue], limit: 1, leaseMs, worker });
  return {
    ...{ clock, store, reader, poll },
    async run(worker, leaseMs?) {
      await store.enqueue([{ queue: 'mail', name: 'send', payload: '1', maxAttempts: 1 }]);
      await poll(worker, 'mail', leaseMs);
    },
    record: (kind, lastSeenAtMs?) =>
      store.commit({
        writes: [incidentWrite({ kind, atMs: clock.now(), process: { host: 'web', pid: 1 }, lastSeenAtMs })],
      }),
    statuses: async (queue?) => (await reader.list(queue)).map(({ name, status }) => `${name} ${status}`),
    causes: async () => (await reader.explain(await store.leaseExpiries())).map(({ cause }) => cause),
  };
}

it('groups workers by process, and lists one with a name of its own alone', async () => {
  const { reader, poll, run, statuses } = setUp();
  await Promise.all([poll('web:1/idle'), run('web:1/mail'), poll('eu/mailer')]);
  expect(await reader.list()).toMatchObject([
    { name: 'eu/mailer', workerCount: 1 },
    { name: 'web:1', busy: 1, free: 1, workers: [{ name: 'web:1/mail' }, { name: 'web:1/idle' }] },
  ]);
  expect(await statuses('mail')).toEqual(['web:1 running']);
});

it('does not call a stopped process, a closed worker or one with a long lease unresponsive', async () => {
  const { clock, poll, run, record, statuses } = setUp();
  await Promise.all([poll('web:1/idle'), poll('web:2/idle'), run('web:3/mail', 600_000)]);
  await record('stopped');
  await clock.advance(120_000);
  expect(await statuses()).toEqual(['web:3 running', 'web:1 stopped']);
});

it('shows a killed process as unresponsive until its crash is recorded', async () => {
  const { clock, run, record, statuses, causes } = setUp();
  const killedAtMs = clock.now();
  await run('web:1/mail');
  await clock.advance(50_000);
  expect([await statuses(), await causes()]).toEqual([['web:1 unresponsive'], [undefined]]);
  await record('crashed', killedAtMs);
  expect([await statuses(), await causes()]).toEqual([['web:1 crashed'], ['processEnded']]);
});

it('dates a long lease by the presence of its crashed process, which is renewed more often', async () => {
  const { clock, store, reader, run, record } = setUp();
  const startMs = clock.now();
  await run('web:1/mail', 600_000);
  await clock.advance(600_000);
  const explain = async () => reader.explain(await store.leaseExpiries());
  expect(await explain()).toMatchObject([{ atMs: startMs, noticedAtMs: startMs + 600_000 }]);
  await record('crashed', startMs + 90_000);
  expect(await explain()).toMatchObject([{ atMs: startMs + 90_000 }]);
});

it('distinguishes a restarted container from its predecessor with the same host and id', async () => {
  const { clock, poll, run, record, statuses, causes } = setUp();
  const killedAtMs = clock.now();
  await run('web:1/mail');
  await clock.advance(5000);
  await record('started');
  await clock.advance(45_000);
  await Promise.all([poll('web:1/mail'), record('crashed', killedAtMs)]);
  expect(await statuses()).toEqual(['web:1 crashed', 'web:1 running']);
  await run('web:1/mail', 300_000);
  await clock.advance(310_000);
  expect(await causes()).toEqual([undefined, 'processEnded']);
});

it('shows an idle process as unresponsive if a log gets no response from it', async () => {
  const { store, poll, statuses } = setUp();
  const processes = [
    { host: 'web', pid: 1, unresponsiveMs: 2000 },
    { host: 'web', pid: 2, unresponsiveMs: 20_000 },
  ];
  Object.assign(store, {
    capabilities: { ...store.capabilities, kind: 'log' },
    storage: async () => ({ sharing: { processes } }),
  });
  await Promise.all([poll('web:1/idle'), poll('web:2/idle')]);
  expect(await statuses()).toEqual(['web:2 unresponsive', 'web:1 running']);
});

it('shows a process as crashed as soon as a log reports that it ended with a lease', async () => {
  const { clock, store, run, statuses } = setUp();
  await run('web:1/mail');
  await clock.advance(50_000);
  const [expiry] = await store.leaseExpiries();
  await store.commit({ writes: [incidentWrite({ ...expiry, kind: 'leaseInterrupted', cause: 'processEnded' })] });
  expect(await statuses()).toEqual(['web:1 crashed']);
});
