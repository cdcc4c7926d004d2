import { expect, it, onTestFinished, vi } from 'vitest';
import { stepFixture } from '../../../test/steps/step-fixture.js';
import { Operator } from '../start-operator.js';

it('quotes the redacted error of a single job, but alerts only its pattern', async () => {
  const f = stepFixture((_, { payload }) => Promise.reject(new Error(`No part${payload}, password=swordfish`)));
  const { warnings, alerts } = new Operator({ store: f.store, clock: f.clock, warn: expect.fail });
  const sent: string[] = [];
  const monitor = alerts.monitor({ clock: f.clock, label: 'shop', deliver: ({ text }) => void sent.push(text) });
  onTestFinished(() => monitor.stop());
  const textAfter = async (part: number) => {
    await f.start({}, part);
    await f.advance(60_000);
    return (await warnings.list()).items.find(({ kind }) => kind === 'newError')?.text;
  };
  expect(await textAfter(7)).toBe('1 job (main) in work died of Error: No part7, password=[redacted]');
  expect(await textAfter(8)).toContain('No part<number>');
  expect(sent.join()).toContain('No part&lt;number&gt;');
  expect(sent.join()).not.toContain('part7');
});

it('summarizes deaths with a real message for as long as a job has one, and sends none in an alert', async () => {
  const f = stepFixture((_, { payload }) => Promise.reject(new Error(`No part${payload}, password=swordfish`)));
  const { warnings, alerts } = new Operator({ store: f.store, clock: f.clock, warn: expect.fail });
  const sent: unknown[] = [];
  const ids = [await f.start({}, 7), await f.start({}, 8)];
  const monitor = alerts.monitor({ clock: f.clock, label: 'shop', deliver: (message) => void sent.push(message) });
  onTestFinished(() => monitor.stop());
  const error = { class: 'Error', message: expect.stringMatching(/^No part[78], password=\[redacted\]$/) };
  const impact = '2 jobs (main) died in work';
  const problem = async () => (await warnings.list()).items[0]?.summary;
  const alert = async () => (await alerts.list({ limit: 10 })).alerts[0]?.summary;
  await f.advance(60_000);
  expect([await problem(), await alert()]).toEqual(Array(2).fill({ error, impact }));
  await f.advance(20 * 60_000);
  expect(await problem()).toEqual({ error, impact: `${impact}. The alert is still firing` });
  await f.store.remove({ ids: ids.slice(1) }, { actor: 'ada' });
  expect((await alert()).impact).toBe('1 job (main) died in work');
  await f.store.remove({ ids }, { actor: 'ada' });
  await f.advance(5 * 60_000);
  expect(await alert()).toEqual({ impact });
  expect(sent).not.toEqual([]);
  expect(JSON.stringify(sent)).not.toMatch(/part[78]|summary/);
});

it('quotes the job that has just died, not an earlier one of its group', async () => {
  const f = stepFixture((_, { payload }) => Promise.reject(new Error(`No part${payload}`)));
  const { warnings } = new Operator({ store: f.store, clock: f.clock, warn: expect.fail });
  for (const part of [7, 8]) {
    await f.start({}, part);
    expect((await warnings.list()).items.find(({ kind }) => kind === 'newError')?.text).toContain(`No part${part}`);
    await f.advance(16 * 60_000);
  }
});

it.each([25, 250])('reads %i old error groups twice for all alerts, and finds a new one', async (count) => {
  const f = stepFixture((_, { payload }) => Promise.reject(new Error('!'.repeat(payload))));
  for (let length = 1; length <= count; length++) await f.start({}, length);
  const { warnings } = new Operator({ store: f.store, clock: f.clock, warn: expect.fail });
  const errorsOf = (check) => check.warnings.filter(({ kind }) => kind === 'newError');
  const open = errorsOf(await warnings.check([])).map(({ id, kind, alert }) => ({ id, kind, ...alert }));
  await f.advance(16 * 60_000);
  await f.start({}, count + 1);
  const [find, list] = [vi.spyOn(f.store, 'findDeadGroups'), vi.spyOn(f.store, 'deadGroups')];
  const check = await warnings.check(open);
  expect(errorsOf(check)).toMatchObject([{ error: { message: '!'.repeat(count + 1) } }]);
  for (const alert of open) expect(await check.hasRecovered({ ...alert, firedAtMs: f.clock.now() })).toBe(false);
  expect(find).toHaveBeenCalledTimes(2);
  expect(list).not.toHaveBeenCalled();
});
