import { type AlertMessage, StoreFailedError } from '@holdfast/contract';
import { backgroundTasksOf } from '@holdfast/contract/internal';
import { memoryStore, SeededRandom, VirtualClock } from '@holdfast/testing';
import { expect, it, vi } from 'vitest';
import { Flows, Queue, startWorker } from '../../index.js';
import { Redaction } from '../redaction/redaction.js';
import { Operator } from '../start-operator.js';
import type { Deliver } from './alert-sender.js';
import { ALERTS_MAX, emptyState } from './alert-state.js';
import { ALERTS_NAMESPACE, StoredAlerts } from './alert-storage.js';
import { Alerts } from './alerts.js';
import { applyObservation } from './apply-observation.js';

const MINUTE_MS = 60_000;
const DAY_MS = 86_400_000;
const BY = { actor: 'test', role: 'operator' } as const;
const ALL = { limit: 2000 };
const CONDITION = { key: 'key', kind: 'newError', tone: 'danger', severity: 'critical', text: 'text' } as const;
const checkWith = (warnings) => ({ warnings, hasRecovered: async () => true });
const never = () => new Promise<never>(() => {});

function setUp(processes = 2) {
  const clock = new VirtualClock();
  const store = memoryStore({ clock, random: new SeededRandom(1) });
  const tasks = backgroundTasksOf(store);
  tasks.logger = { log: vi.fn(), error: vi.fn() };
  const check = vi.fn(async () => checkWith([]));
  const deliver = vi.fn<Deliver>();
  const { activity } = new Operator({ store, clock, warn: expect.unreachable });
  const warnings = { check, withSummaries: async (alerts) => alerts };
  const parts = { warnings, activity, redaction: new Redaction({}), processName: 'web:1', clock };
  const start = (own = {}) => new Alerts(store, { ...parts, ...own }).monitor({ deliver, label: 'shop' });
  const messages = (): AlertMessage[] => deliver.mock.calls.map(([message]) => message);
  return {
    ...{ clock, store, tasks, check, deliver, start, messages },
    alerts: new Alerts(store, parts),
    monitors: Array.from({ length: processes }, () => start()),
    /** `+` for firing and `-` for cleared, for each attempted delivery. */
    changes: () =>
      messages().map(({ alerts }) => alerts.map((a) => `${a.clearedAtMs ? '-' : '+'}${a.queue ?? a.key}`).join(' ')),
    /** Lets time pass while these queues have no worker. */
    async idle(queues: string[], ms = MINUTE_MS) {
      const item = { kind: 'nobodyWorks', tone: 'danger', severity: 'critical', text: 'No worker' };
      check.mockResolvedValue(checkWith(queues.map((queue) => ({ ...item, queue, id: `nobodyWorks:${queue}` }))));
      await clock.advance(ms);
    },
  };
}

it('fires and clears within a minute, once across processes and restarts', async () => {
  const { idle, changes, monitors, start, alerts, clock } = setUp();
  await idle(['mail']);
  expect(changes()).toEqual(['+mail']);
  await Promise.all(monitors.map((monitor) => monitor.stop()));
  start();
  await idle(['mail']);
  await idle([]);
  expect(changes()).toEqual(['+mail', '-mail']);

  const [alert] = (await alerts.list(ALL)).alerts;
  const found = async (query: object) => (await alerts.list({ ...ALL, ...query })).alerts;
  expect(await found({ fromMs: alert.firedAtMs + 1, toMs: alert.firedAtMs + 2, queue: 'mail' })).toEqual([alert]);
  for (const query of [{ fromMs: clock.now() }, { toMs: alert.firedAtMs - 1 }, { queue: 'other' }]) {
    expect(await found(query)).toEqual([]);
  }
});

it('writes only a heartbeat while nothing changes', async () => {
  const { idle, store } = setUp();
  await idle(['mail']);
  const commit = vi.spyOn(store, 'commit');
  await idle(['mail'], 10 * MINUTE_MS);
  expect(commit).toHaveBeenCalledOnce();
});

it('keeps a flapping alert firing until it has settled', async () => {
  const { idle, changes } = setUp();
  for (let round = 0; round < 4; round++) {
    await idle(['mail']);
    await idle([]);
  }
  expect(changes()).toEqual(['+mail', '-mail', '+mail']);
  await idle([], 10 * MINUTE_MS);
  expect(changes().slice(3)).toEqual(['-mail']);
});

it('keeps an alert that only one process observes', async () => {
  const { idle, changes, start } = setUp(1);
  start({ warnings: { check: async () => checkWith([]) } });
  await idle(['mail'], 3 * MINUTE_MS);
  expect(changes()).toEqual(['+mail']);
});

it('discards what a process observed before it froze', async () => {
  const { idle, changes, start, clock, check } = setUp(1);
  await idle(['mail']);
  const stale = await check();
  check.mockReturnValueOnce(new Promise((resolve) => clock.setTimer(2 * MINUTE_MS, () => resolve(stale))));
  start();
  await idle([], 3 * MINUTE_MS);
  expect(changes().filter((change) => change.includes('mail'))).toEqual(['+mail', '-mail']);
});

it('groups a flood', async () => {
  const { idle, messages } = setUp();
  await idle(['mail']);
  await idle([...Array.from({ length: 50 }, (_, index) => `queue-${index}`), 'mail']);
  expect(messages().map(({ alerts }) => alerts.length)).toEqual([1, 50]);
  expect(messages()[1].text.split('\n').slice(4)).toEqual(['… and 47 more of this kind.']);
});

it('retries a message unchanged and in order, and reports the failure meanwhile', async () => {
  const { idle, changes, messages, deliver, tasks, alerts } = setUp(1);
  deliver.mockImplementationOnce(never).mockRejectedValue(new Error('Rejected token=swordfish'));
  await idle(['mail']);
  await idle([], 2 * MINUTE_MS);
  expect(deliver.mock.calls[0][1].aborted).toBe(true);
  expect(tasks.failing).toMatchObject([{ task: 'alert delivery', message: 'Rejected token=[redacted]' }]);
  expect(await alerts.list(ALL)).toMatchObject({ deliveryError: 'Rejected token=[redacted]' });
  deliver.mockResolvedValue(undefined);
  await idle([], 2 * MINUTE_MS);
  expect(new Set(messages().map((message) => JSON.stringify(message))).size).toBe(2);
  expect(changes().slice(-2)).toEqual(['+mail', '-mail']);
  expect(tasks.failing).toEqual([]);
});

it('does not give up on a message because the application was stopped for a day', async () => {
  const { idle, deliver, monitors, start, messages, clock } = setUp(1);
  deliver.mockRejectedValue(new Error('Unavailable'));
  await idle(['mail']);
  await monitors[0].stop();
  await idle(['mail', 'print'], 2 * DAY_MS);
  deliver.mockReset();
  start();
  await clock.advance(MINUTE_MS);
  expect(messages().flatMap(({ alerts }) => alerts.map(({ queue }) => queue))).toEqual(['mail', 'print']);
});

it('moves on from a message that has been rejected for a day', async () => {
  const { idle, messages, deliver, clock } = setUp(1);
  deliver.mockRejectedValue(new Error('Rejected'));
  await idle(['mail'], 120 * MINUTE_MS);
  clock.stall(DAY_MS);
  await idle(['mail', 'sms'], 2 * MINUTE_MS);
  expect(messages().at(-1)).toMatchObject({ alerts: [{ queue: 'sms' }], text: expect.stringContaining('omitted: 1') });
  deliver.mockReset();
  await idle(['mail', 'sms'], 2 * MINUTE_MS);
  expect(messages()).toMatchObject([{ alerts: [{ queue: 'sms' }] }, { alerts: [{ queue: 'mail' }] }]);
});

it.each([
  ['failed', 'is unavailable'],
  ['full', 'is full'],
  ['open', 'cannot be checked for alerts'],
] as const)('reports a store that is %s and rejects reads, and clears nothing meanwhile', async (status, text) => {
  const { idle, changes, messages, store, check, clock, alerts } = setUp(1);
  await idle(['mail']);
  const error = new StoreFailedError('rejected', 'Broken');
  const health = vi.spyOn(store, 'health').mockReturnValue({ status, reopened: 0 });
  const entries = vi.spyOn(store, 'entries').mockRejectedValue(error);
  check.mockRejectedValue(error);
  await clock.advance(MINUTE_MS);
  expect(messages()[1].text).toContain(`web:1 ${text}`);
  health.mockRestore();
  entries.mockRestore();
  await idle(['mail'], 2 * MINUTE_MS);
  expect(changes()).toEqual(['+mail', '+storeNotOpen', '-storeNotOpen']);
  expect((await alerts.list(ALL)).alerts.map(({ kind }) => kind)).toEqual(['nobodyWorks', 'storeNotOpen']);
});

it.each(['full', 'failed'])('clears the alert about a %s store after its process was replaced', async (status) => {
  const { store, clock, monitors, start, messages, changes } = setUp(1);
  await clock.advance(MINUTE_MS);
  const mocks = [vi.spyOn(store, 'health').mockReturnValue({ status, reopened: 0 })];
  if (status === 'failed') mocks.push(vi.spyOn(store, 'entries').mockRejectedValue(new Error('Down')));
  await clock.advance(MINUTE_MS);
  await monitors[0].stop();
  for (const mock of mocks) mock.mockRestore();
  for (const processName of ['web:2', 'web:3']) start({ processName });
  await clock.advance(10 * MINUTE_MS);
  expect(changes()).toEqual(['+storeNotOpen', '-storeNotOpen']);
  expect(messages()[1].alerts[0].id).toBe(messages()[0].alerts[0].id);
});

it('clears the alert about the store if its process is replaced before it could deliver the end', async () => {
  const { store, clock, monitors, start, deliver, messages } = setUp(1);
  await clock.advance(MINUTE_MS);
  const health = vi.spyOn(store, 'health').mockReturnValue({ status: 'failed', reopened: 0 });
  await clock.advance(MINUTE_MS);
  const [{ id }] = messages()[0].alerts;
  health.mockRestore();
  deliver.mockRejectedValue(new Error('Unavailable'));
  await clock.advance(MINUTE_MS);
  await monitors[0].stop();
  deliver.mockReset();
  start({ processName: 'web:2' });
  await clock.advance(5 * MINUTE_MS);
  expect(messages()).toMatchObject([{ alerts: [{ id, clearedAtMs: expect.any(Number) }] }]);
});

it('ends every id and reports the current problems, however many come and go while the receiver is down', async () => {
  const { idle, deliver } = setUp(1);
  const open = new Map();
  const receive = ({ alerts }) => {
    for (const { id, queue, clearedAtMs } of alerts) clearedAtMs ? open.delete(id) : open.set(id, queue);
  };
  const queues = (prefix: string) => Array.from({ length: 120 }, (_, index) => prefix + index);
  deliver.mockImplementation(receive);
  await idle(queues('a'));
  deliver.mockRejectedValue(new Error('Unavailable'));
  for (const prefix of ['b', 'a', 'c']) await idle(queues(prefix), 2 * MINUTE_MS);
  deliver.mockImplementation(receive);
  await idle(queues('c'), 15 * MINUTE_MS);
  expect([...open.values()].sort()).toEqual(queues('c').sort());
});

it('lists the alert about a full store while it is open', async () => {
  const { store, clock, alerts, messages } = setUp(1);
  const health = vi.spyOn(store, 'health').mockReturnValue({ status: 'full', reopened: 0 });
  await clock.advance(MINUTE_MS);
  const { id } = messages()[0].alerts[0];
  expect((await alerts.list(ALL)).alerts).toEqual([expect.not.objectContaining({ clearedAtMs: expect.anything() })]);
  health.mockRestore();
  await clock.advance(2 * MINUTE_MS);
  expect((await alerts.list(ALL)).alerts).toMatchObject([{ id, clearedAtMs: expect.any(Number) }]);
});

it('gives the open alert of release 0.1.0 a severity, and clears it', async () => {
  const { store, start, idle, messages } = setUp(0);
  const alert = { id: 'old', key: 'newError:1-a', kind: 'newError', tone: 'danger', text: 'text', firedAtMs: 0 };
  await new StoredAlerts(store).update(({ state }) => {
    state.firing.push({ alert: { ...alert, count: 1, evidence: {} }, clearAfterMs: 25_000, isAnnounced: true });
  });
  start();
  await idle([]);
  expect(messages()[0].alerts).toEqual([{ ...alert, severity: 'warning', clearedAtMs: expect.any(Number) }]);
});

it('admits a critical alert during a flood of warnings of its kind', () => {
  const state = emptyState();
  const flood = Array.from({ length: 1000 }, (_, index) => ({ ...CONDITION, key: String(index), severity: 'warning' }));
  applyObservation(state, { conditions: [...flood, CONDITION] }, 0);
  expect(state.unsent.at(-1)).toMatchObject(CONDITION);
});

it('updates the text of a daily alert, and repeats it only after a day', () => {
  const state = emptyState();
  const observe = (text, atMs) =>
    applyObservation(state, { conditions: [{ ...CONDITION, isDaily: true, text }] }, atMs);
  observe('1 job', 0);
  observe('50 jobs', DAY_MS / 2);
  expect(state.firing[0].alert.text).toBe('50 jobs');
  observe('90 jobs', DAY_MS);
  const [first, , repeat] = state.unsent;
  expect(state.unsent).toMatchObject([{ text: '1 job' }, { id: first.id, clearedAtMs: DAY_MS }, { text: '90 jobs' }]);
  expect(repeat.id).not.toBe(first.id);
});

it('repeats a daily alert that an earlier release sent without a count, at ten deaths', () => {
  const state = { ...emptyState(), sentToday: [{ key: CONDITION.key, untilMs: DAY_MS }] };
  for (const total of [9, 10, 11]) {
    const evidence = { deaths: { total, recent: total } };
    applyObservation(state, { conditions: [{ ...CONDITION, isDaily: true, text: `${total} jobs`, evidence }] }, 0);
  }
  expect(state.unsent).toMatchObject([{ text: '10 jobs' }]);
});

it.each(['key', 'key:early-warning'])('sends neither an alert nor its early warning during a silence of %s', (key) => {
  const state = { ...emptyState(), silences: [{ key, untilMs: DAY_MS, actor: 'test' }] };
  const early = { ...CONDITION, key: 'key:early-warning', severity: 'warning' };
  applyObservation(state, { conditions: [early, CONDITION] }, 0);
  expect(state.unsent).toEqual([]);
});

it('lets a silence cover, and end for, the critical alert of another kind that follows an early warning', async () => {
  const { check, clock, alerts, changes } = setUp();
  const early = { incident: 'send:early-warning', evidence: { isEarly: true } };
  const warning = { ...CONDITION, id: 'failureRate:early-warning', severity: 'warning', alert: early };
  check.mockResolvedValue(checkWith([warning]));
  await clock.advance(MINUTE_MS);
  const untilMs = await alerts.silence(warning.id, DAY_MS, BY);
  check.mockResolvedValue(checkWith([{ ...CONDITION, id: 'failingSteps', alert: { incident: 'send' } }]));
  await clock.advance(MINUTE_MS);
  expect(changes()).toEqual([`+${warning.id}`]);
  const silence = { key: warning.id, untilMs, actor: 'test' };
  expect((await alerts.list(ALL)).alerts.map((alert) => alert.silence)).toEqual([silence, silence]);
  await alerts.silence('failingSteps', 0, BY);
  await clock.advance(MINUTE_MS);
  expect(changes().slice(1)).toEqual(['+failingSteps']);
});

it('reports a frozen store, and stops without it', async () => {
  const { idle, messages, store, monitors, clock } = setUp(1);
  await idle([]);
  vi.spyOn(store, 'entries').mockImplementation(never);
  await idle([]);
  expect(messages()).toMatchObject([
    { text: '[shop] Firing: [critical] The job store of process web:1 is not responding.' },
  ]);
  await Promise.all([monitors[0].stop(), clock.advance(2000)]);
});

it('names the disk if it is too slow to store an alert', async () => {
  const { check, messages, store, clock } = setUp(1);
  check.mockResolvedValue(checkWith([{ id: 'slowSync', kind: 'slowSync', severity: 'warning', text: 'Slow disk.' }]));
  vi.spyOn(store, 'commit').mockImplementation(never);
  await clock.advance(2 * MINUTE_MS);
  expect(messages()).toMatchObject([{ text: expect.stringContaining('too slow to record alerts. Slow disk.') }]);
});

it('does not report a short takeover', async () => {
  const { idle, changes, store } = setUp(1);
  const health = vi.spyOn(store, 'health').mockReturnValue({ status: 'opening', reopened: 0 });
  await idle([], 10_000);
  health.mockRestore();
  await idle([]);
  expect(changes()).toEqual([]);
});

it('sends only the ends of alerts during a silence, and afterwards what is still firing', async () => {
  const { idle, changes, messages, alerts } = setUp();
  await idle(['mail']);
  await alerts.silence(messages()[0].alerts[0].key, 3 * MINUTE_MS, BY);
  await idle([]);
  await idle(['mail', 'sms']);
  expect(changes()).toEqual(['+mail', '-mail', '+sms']);
  await idle(['mail', 'sms'], 2 * MINUTE_MS);
  expect(changes().slice(3)).toEqual(['+mail']);
});

it('silences only the named queue, until the silence ends', async () => {
  const { idle, changes, alerts, store } = setUp(1);
  await new Queue('mail', { store }).enqueue('send', null);
  await alerts.silence('queue:mail', 2 * MINUTE_MS, BY);
  await idle(['mail', 'mail-bulk', 'sms']);
  expect(changes()).toEqual(['+mail-bulk +sms']);
  await idle(['mail', 'mail-bulk', 'sms'], 2 * MINUTE_MS);
  expect(changes().slice(1)).toEqual(['+mail']);
});

it('fires when no process has advanced a flow for 15 minutes, and clears when one does', async () => {
  const { clock, store, start, changes, messages } = setUp(0);
  const queue = new Queue('mail', { store });
  const drafts = { render: queue.draft('render', null), send: queue.draft('send', null, { after: ['render'] }) };
  await new Flows({ store, clock }).enqueue(drafts);
  // A worker would advance the flow itself.
  await store.ack(await store.claim({ queues: ['mail'], limit: 1, leaseMs: MINUTE_MS, worker: 'gone' }));
  start({ warnings: new Operator({ store, clock, warn: expect.unreachable }).warnings });
  await clock.advance(14 * MINUTE_MS);
  expect(changes()).toEqual([]);
  await clock.advance(2 * MINUTE_MS);
  expect(changes()).toEqual(['+stalledCoordinator']);
  expect(messages()[0].text).toContain('have not advanced for 15 minutes');

  const worker = startWorker({ store, clock, queue: 'mail', handler() {} });
  await clock.advance(MINUTE_MS);
  await worker.close();
  expect(changes().slice(1)).toEqual(['-stalledCoordinator']);
});

it('bounds the state, but admits the first alert of each kind', () => {
  const state = emptyState();
  const flood = Array.from({ length: 1000 }, (_, index) => ({ ...CONDITION, key: String(index) }));
  applyObservation(state, { conditions: [...flood, { ...CONDITION, kind: 'nobodyWorks' }] }, 0);
  expect([state.firing.length, state.unsent.length, state.omitted]).toEqual([ALERTS_MAX + 1, ALERTS_MAX + 1, 0]);
});

it('keeps 1,000 cleared alerts for 30 days', async () => {
  const { store, clock, alerts, start, idle } = setUp(0);
  const add = (count: number) =>
    new StoredAlerts(store).update(({ cleared, nowMs }) => {
      const alert = { ...CONDITION, firedAtMs: nowMs, clearedAtMs: nowMs };
      cleared.push(...Array.from({ length: count }, () => ({ ...alert, id: crypto.randomUUID() })));
    });
  for (let batch = 0; batch < 8; batch++) await add(ALERTS_MAX);
  start();
  await idle([]);
  expect((await alerts.list(ALL)).alerts).toHaveLength(1000);
  clock.stall(30 * DAY_MS);
  await idle([]);
  const { entries } = await store.entries({ namespace: ALERTS_NAMESPACE, prefix: '', limit: 10 });
  expect(entries).toMatchObject([{ key: 'state' }]);
});

it('admits the first critical alert of a kind after its early warning, although the state is full', () => {
  const state = emptyState();
  const flood = Array.from({ length: ALERTS_MAX }, (_, index) => ({ ...CONDITION, key: String(index) }));
  const stall = ['warning', 'critical'].map((severity) => ({
    ...CONDITION,
    kind: 'nobodyWorks',
    key: severity,
    severity,
  }));
  applyObservation(state, { conditions: [...flood, ...stall] }, 0);
  expect(state.unsent.slice(-2)).toMatchObject(stall);
});
