import { LINE_PATIENCE_MS } from '@holdfast/contract/internal';
import { expect } from 'vitest';
import { BY, CRM, HOUR_MS, type LimitFixture, limitTests, numbered, ONE_AN_HOUR, PRINT } from './limit-fixture.js';

const BOTH = { queues: ['mail', 'print'] };

/** Leases `m1`, which fills the limiter, and leaves `m2`, `m3`, `p1` and `p2` waiting. */
async function fillLimiter(limits: LimitFixture): Promise<void> {
  await limits.share({ concurrency: 1 });
  await limits.add('m1 m2 m3');
  await limits.add('p1 p2', { queue: 'print' });
  expect(await limits.claim({ limit: 1 })).toBe('m1');
}

export const limiterRules = limitTests({
  async 'counts the leases of all queues that list it, and of no others'(limits) {
    await limits.share({ concurrency: 3 });
    await limits.add('m1 m2');
    await limits.add('p1 p2', { queue: 'print' });
    await limits.add('o1 o2', { queue: 'other' });
    expect(await limits.claim({ queues: ['mail', 'print', 'other'] })).toBe('m1 m2 p1 o1 o2');
    await limits.ack('m1');
    expect(await limits.claim(PRINT)).toBe('p2');
  },

  async 'counts leases by the lists as they are now'(limits) {
    await limits.add('m1');
    await limits.claim();
    await limits.share({ concurrency: 1 });
    await limits.add('p1 p2', { queue: 'print' });
    expect(await limits.claim(PRINT)).toBe('');
    await limits.limitQueue({});
    expect(await limits.claim(PRINT)).toBe('p1');
    await limits.ack('m1');
    expect(await limits.claim(PRINT)).toBe('');
  },

  async 'is not exceeded by simultaneous claims on different queues'(limits) {
    await limits.share({ concurrency: 3 });
    await limits.add(numbered('m', 5));
    await limits.add(numbered('p', 5), { queue: 'print' });
    const claims = await Promise.all(
      [{}, PRINT, BOTH, { queues: ['print', 'mail'] }].map((request) => limits.claim(request)),
    );
    expect(claims.join(' ').match(/[mp]\d/g)).toHaveLength(3);
  },

  async 'has no limits without an entry'(limits) {
    await limits.limitQueue({ limiters: ['crm'] });
    await limits.add('m1 m2');
    expect(await limits.claim()).toBe('m1 m2');
  },

  async 'shares its rate evenly between two queues with backlogs'(limits) {
    await limits.share({ rate: { max: 10, perMs: 250 } });
    await limits.add(numbered('m', 100));
    await limits.add(numbered('p', 100), { queue: 'print' });
    const started = (await limits.start(100, BOTH)).slice(0, 100);
    for (const queue of ['m', 'p'])
      expect(started.filter((label) => label.startsWith(queue)).length, queue).toBeGreaterThanOrEqual(40);
    const everyTenth = started.filter((_, index) => index % 10 === 0);
    await limits.expectStarts(
      everyTenth,
      everyTenth.map((_, index) => index * 250),
    );
  },

  async 'serves the queues that it turned down in turn'(limits) {
    await fillLimiter(limits);
    expect([await limits.claim(PRINT), await limits.claim()]).toEqual(['', '']);
    await limits.ack('m1');
    expect([await limits.claim(), await limits.claim(PRINT), await limits.claim(PRINT)]).toEqual(['', 'p1', '']);
    await limits.ack('p1');
    expect([await limits.claim(PRINT), await limits.claim()]).toEqual(['', 'm2']);
  },

  async 'skips a queue in line that nobody claims from any more'(limits) {
    await fillLimiter(limits);
    const joinedMs = await limits.now();
    expect(await limits.claim(PRINT)).toBe('');
    await limits.ack('m1');
    await limits.expectStarts(await limits.start(1), [LINE_PATIENCE_MS], joinedMs);
  },

  async 'keeps the place of a queue for as long as its claim waits'(limits, fixture) {
    await fillLimiter(limits);
    const served = await limits.next(PRINT, async () => {
      await fixture.time.advance(LINE_PATIENCE_MS + 500);
      await limits.ack('m1');
      expect(await limits.claim()).toBe('');
    });
    expect(served).toBe('p1');
  },

  async 'drops a queue from its line when a claim finds it empty'(limits) {
    await fillLimiter(limits);
    expect(await limits.claim(PRINT)).toBe('');
    await limits.store.cancel(limits.select('p1 p2'), BY);
    await limits.ack('m1');
    expect([await limits.claim(PRINT), await limits.claim()]).toEqual(['', 'm2']);
  },

  async 'keeps the place of a queue when a claim with other names finds no job'(limits) {
    await fillLimiter(limits);
    const [send, bounce] = ['send', 'bounce'].map((name) => ({ ...PRINT, names: [name] }));
    expect([await limits.claim(send), await limits.claim(), await limits.claim(bounce)]).toEqual(['', '', '']);
    await limits.ack('m1');
    expect([await limits.claim(), await limits.claim(send)]).toEqual(['', 'p1']);
  },

  async 'does not keep the place of a queue for a waiting claim with other names'(limits) {
    await fillLimiter(limits);
    expect(await limits.claim({ ...PRINT, names: ['send'] })).toBe('');
    const served = await limits.next({ ...PRINT, names: ['bounce'] }, async () => {
      await limits.ack('m1');
      expect(await limits.start(1)).toEqual(['m2']);
      await limits.add('p3', { queue: 'print', name: 'bounce' });
      await limits.ack('m2');
    });
    expect(served).toBe('p3');
  },

  async 'gives no place to a queue that its own limits stop'(limits) {
    await limits.share({ concurrency: 2 });
    await limits.limitQueue({ concurrency: 1, limiters: ['crm'] }, 'print');
    await limits.add('m1 m2');
    await limits.add('p1 p2', { queue: 'print' });
    expect([await limits.claim(PRINT), await limits.claim({ limit: 1 }), await limits.claim(PRINT)]).toEqual([
      'p1',
      'm1',
      '',
    ]);
    await limits.ack('m1');
    expect(await limits.claim()).toBe('m2');
  },

  async 'does not stall two queues that were turned down by different limiters that both list'(limits) {
    const ERP = { kind: 'limiter', limiter: 'erp' } as const;
    await limits.set(ERP, { declared: { concurrency: 1 } });
    await limits.limitQueue({ limiters: ['crm', 'erp'] });
    await limits.limitQueue({ limiters: ['erp', 'crm'] }, 'print');
    await limits.add('m1 m2');
    await limits.add('p1', { queue: 'print' });
    expect([await limits.claim({ limit: 1 }), await limits.claim(PRINT)]).toEqual(['m1', '']);
    await limits.set(CRM, { declared: { concurrency: 1 } });
    expect(await limits.claim()).toBe('');
    await limits.ack('m1');
    const claims = [await limits.claim(), await limits.claim(PRINT), await limits.claim(), await limits.claim(PRINT)];
    expect(claims.join('')).toMatch(/^(m2|p1)$/);
  },

  async 'with perGroup counts each group across the queues, and exempts jobs without a group'(limits) {
    await limits.share({ concurrency: 1, perGroup: true });
    await limits.add('A1 m1 m2');
    await limits.add('A2 B1 B2', { queue: 'print' });
    expect([await limits.claimSorted(), await limits.claim(PRINT)]).toEqual(['A1 m1 m2', 'B1']);
    await limits.ack('A1');
    expect(await limits.claim(PRINT)).toBe('A2');
  },

  async 'with perGroup keeps a rate for each group'(limits) {
    await limits.share({ rate: ONE_AN_HOUR, perGroup: true });
    await limits.add('A1');
    await limits.add('A2 B1 B2', { queue: 'print' });
    expect([await limits.drain(), await limits.drain(PRINT)]).toEqual(['A1', 'B1']);
    await limits.set(CRM, { declared: { rate: { max: 2, perMs: HOUR_MS }, perGroup: true } });
    expect(await limits.claimSorted(PRINT)).toBe('A2 B2');
  },

  async 'with perGroup serves the queues of one group in turn'(limits) {
    await limits.share({ concurrency: 1, perGroup: true });
    await limits.add('A1 A2');
    await limits.add('A3', { queue: 'print' });
    expect([await limits.claim({ limit: 1 }), await limits.claim(PRINT)]).toEqual(['A1', '']);
    await limits.ack('A1');
    await limits.add('B1');
    expect([await limits.claim(), await limits.claim(PRINT)]).toEqual(['B1', 'A3']);
  },
});
