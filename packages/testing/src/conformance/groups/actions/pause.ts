import { expect } from 'vitest';
import type { TestGroup } from '../../fixture.js';
import { present } from '../../fixture.js';

const BY = { actor: 'olga', reason: 'the printer is out' };

export const pausingRules: TestGroup = {
  async 'yields no jobs, while other queues do'(fixture) {
    const [mail, print] = await fixture.enqueue({ queue: 'mail' }, { queue: 'print' });
    const pause = await fixture.store.pause('print', BY);
    expect(pause).toEqual({ sinceMs: expect.any(Number), ...BY });
    expect(await fixture.claimedIds({ queues: ['print', 'mail'] })).toEqual([present(mail).id]);
    expect(await fixture.state(present(print).id)).toBe('ready');
    const queues = await fixture.store.queues();
    expect(queues.map(({ name, paused }) => [name, paused])).toEqual([
      ['mail', undefined],
      ['print', pause],
    ]);
  },

  async 'lets leased jobs finish and scheduled jobs become ready'(fixture) {
    const leased = await fixture.leased();
    await fixture.store.pause('mail', BY);
    const scheduled = await fixture.add({ delayMs: 200 });
    expect(await fixture.extend(leased, 10_000)).toBe('ok');
    expect(await fixture.ack(leased)).toBe('ok');
    await fixture.time.advance(200);
    await fixture.eventually(async () => expect(await fixture.state(scheduled)).toBe('ready'));
    expect(await fixture.claim()).toEqual([]);
  },

  async 'serves waiting claims as soon as it is resumed'(fixture) {
    await fixture.store.pause('mail', BY);
    const id = await fixture.add();
    const waiting = fixture.claim({ waitMs: 10_000 });
    await fixture.time.settle();
    expect(await fixture.store.resume('mail', BY)).toBe(true);
    expect(await waiting).toMatchObject([{ id }]);
    expect(await fixture.store.resume('mail', BY)).toBe(false);
    expect((await fixture.store.queues())[0]).not.toHaveProperty('paused');
  },

  async 'resumes automatically after forMs'(fixture) {
    const deadlineMs = fixture.deadlineIn(3000);
    const id = await fixture.add();
    const pause = await fixture.store.pause('mail', BY, { forMs: 3000 });
    expect(present(pause.untilMs) - pause.sinceMs).toBe(3000);
    const waiting = fixture.claim({ waitMs: 60_000 });
    await fixture.justBefore(deadlineMs, async () => expect((await fixture.store.queues())[0]?.paused).toEqual(pause));
    await fixture.time.advance(fixture.time.graceMs);
    await fixture.eventually(async () => expect((await fixture.store.queues())[0]).not.toHaveProperty('paused'));
    expect(await waiting).toMatchObject([{ id }]);
    expect(await fixture.store.resume('mail', BY)).toBe(false);
  },

  async 'can be paused again, which replaces the end, actor and reason but not the start'(fixture) {
    const { sinceMs } = await fixture.store.pause('mail', BY, { forMs: 60_000 });
    await fixture.time.advance(100);
    const again = await fixture.store.pause('mail', { actor: 'piet' });
    expect(again).toEqual({ sinceMs, actor: 'piet' });
    expect((await fixture.store.queues())[0]?.paused).toEqual(again);
  },

  async 'need not have held a job, and is listed'(fixture) {
    await fixture.store.pause('new', BY);
    const [queue] = await fixture.store.queues();
    expect(queue).toMatchObject({ name: 'new', paused: BY, counts: { ready: 0, scheduled: 0 } });
    await fixture.add({ queue: 'new' });
    expect(await fixture.claim({ queues: ['new'] })).toEqual([]);
    await fixture.store.resume('new', BY);
    expect(await fixture.claim({ queues: ['new'] })).toHaveLength(1);
  },

  async 'resume returns false if there is no pause'(fixture) {
    expect(await fixture.store.resume('mail', BY)).toBe(false);
  },
};
