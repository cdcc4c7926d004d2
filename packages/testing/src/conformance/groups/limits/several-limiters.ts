import type { LimiterLimits } from '@holdfast/contract';
import { expect } from 'vitest';
import { BY, CRM, type LimitFixture, limitTests, ONE_AN_HOUR, PRINT } from './limit-fixture.js';

const ERP = { kind: 'limiter', limiter: 'erp' } as const;
const SYNC = { queues: ['sync'] };
const ONE = { concurrency: 1 };

/** `mail` lists both limiters, `print` only `crm`, and `sync` only `erp`. */
async function listLimiters(limits: LimitFixture, crm: LimiterLimits, erp: LimiterLimits): Promise<void> {
  await limits.set(CRM, { declared: crm });
  await limits.set(ERP, { declared: erp });
  await limits.limitQueue({ limiters: ['crm', 'erp'] });
  await limits.limitQueue({ limiters: ['crm'] }, 'print');
  await limits.limitQueue({ limiters: ['erp'] }, 'sync');
}

/** Leaves `mail` with its turn at `erp`, after `p1` has filled `crm`. `p2` and `s2` are waiting. */
async function loseTurn(limits: LimitFixture, crm: LimiterLimits, options: { group?: string } = {}): Promise<void> {
  await listLimiters(limits, crm, { ...ONE, ...(crm.perGroup && { perGroup: true }) });
  await limits.add('m1 m2', options);
  await limits.add('p1 p2', { ...options, queue: 'print' });
  await limits.add('s1 s2', { ...options, queue: 'sync' });
  expect(await limits.claim({ ...SYNC, limit: 1 })).toBe('s1');
  expect([await limits.claim(), await limits.claim(PRINT)]).toEqual(['', 'p1']);
  await limits.ack('s1');
  expect(await limits.claim()).toBe('');
}

async function expectBothReserved(limits: LimitFixture): Promise<void> {
  expect([await limits.claim(SYNC), await limits.claim(PRINT)]).toEqual(['', '']);
  await limits.ack('p1');
  expect([await limits.claim(SYNC), await limits.claim(PRINT), await limits.claim()]).toEqual(['', '', 'm1']);
  await limits.ack('m1');
  expect([await limits.claim(), await limits.claim(SYNC), await limits.claim(PRINT)]).toEqual(['', 's2', 'p2']);
}

export const severalLimiterRules = limitTests({
  async 'leaves one limiter to other queues while it waits for another'(limits) {
    await listLimiters(limits, ONE, ONE);
    await limits.add('m1');
    await limits.add('p1 p2', { queue: 'print' });
    await limits.add('s1', { queue: 'sync' });
    expect([await limits.claim(SYNC), await limits.claim(), await limits.claim(PRINT)]).toEqual(['s1', '', 'p1']);
    expect(await limits.claim()).toBe('');
    await limits.ack('p1');
    expect(await limits.claim(PRINT)).toBe('p2');
  },

  async 'reserves its limiters for one turn once other queues have filled one that it had passed'(limits) {
    await loseTurn(limits, ONE);
    await expectBothReserved(limits);
  },

  async 'reserves limiters with perGroup in the same way'(limits) {
    await loseTurn(limits, { ...ONE, perGroup: true }, { group: 'tenant' });
    await expectBothReserved(limits);
  },

  async 'does not keep slots idle for a start that a rate allows much later'(limits) {
    await loseTurn(limits, { rate: ONE_AN_HOUR });
    expect(await limits.claim(SYNC)).toBe('s2');
  },

  async 'gives up its reservations when a claim finds it empty'(limits) {
    await loseTurn(limits, ONE);
    await limits.store.cancel(limits.select('m1 m2'), BY);
    await limits.ack('p1');
    expect([await limits.claim(), await limits.claim(SYNC), await limits.claim(PRINT)]).toEqual(['', 's2', 'p2']);
  },

  async 'loses its reservations when nobody claims from it any more'(limits) {
    await loseTurn(limits, ONE);
    expect(await limits.start(1, SYNC)).toEqual(['s2']);
  },

  async 'keeps its reservations for as long as its claim waits'(limits, fixture) {
    await loseTurn(limits, ONE);
    const served = await limits.next({}, async () => {
      for (let second = 0; second < 3; second++) {
        expect(await limits.claim(SYNC)).toBe('');
        await fixture.time.advance(1000);
      }
      await limits.ack('p1');
    });
    expect(served).toBe('m1');
  },

  async 'starts although other queues keep two rates full at different times'(limits, fixture) {
    const rate = { max: 1, perMs: 200 };
    await listLimiters(limits, { rate }, { rate });
    await limits.add('p1 p2 p3 p4 p5 p6 p7 p8', { queue: 'print' });
    await limits.add('s1 s2 s3 s4 s5 s6 s7 s8', { queue: 'sync' });
    expect(await limits.claim(PRINT)).toBe('p1');
    await fixture.time.advance(100);
    expect(await limits.claim(SYNC)).toBe('s1');
    await limits.add('m1');
    const started: string[] = [];
    while (!started.includes('m1')) started.push(...(await limits.start(1, { queues: ['mail', 'print', 'sync'] })));
    expect(started).not.toContain('p8');
    expect(started).not.toContain('s8');
  },
});
