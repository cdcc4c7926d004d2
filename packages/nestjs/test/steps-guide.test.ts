import 'reflect-metadata';
import { join } from 'node:path';
// The examples import the built package, so the test must too.
import { getQueueToken, HoldfastModule, StepFailedError, UnrecoverableError } from '@holdfast/nestjs';
import { HoldfastTesting, HoldfastTestingModule } from '@holdfast/nestjs/testing';
import { Test } from '@nestjs/testing';
import { afterAll, beforeAll, expect, it, onTestFinished, vi } from 'vitest';
import { compileProgram } from './compile-program.js';
import { sourcesOf } from './page-sources.js';

const DAY_MS = 86_400_000;
const cleanups = [];
let built: string;

beforeAll(async () => {
  const sources = sourcesOf('../../../docs/guides/steps.md');
  // It needs the PostgreSQL store, whose own tests cover transactions.
  sources.delete('src/reserve.ts');
  built = await compileProgram(sources, { removeLater: (remove) => cleanups.push(remove) });
});

afterAll(() => cleanups.pop()?.());

async function start(name: string) {
  const { Shop } = await import(join(built, 'shop.js'));
  const processors = Object.values(await import(join(built, `${name}.processor.js`)));
  const shop = { mail: vi.fn(), charge: vi.fn(() => ({ id: 'c-1' })), refund: vi.fn(), ship: vi.fn() };
  const app = await Test.createTestingModule({
    imports: [HoldfastTestingModule.forRoot({ replayAfterEachStep: true }), HoldfastModule.registerQueue({ name })],
    providers: [...processors, { provide: Shop, useValue: shop }],
  }).compile();
  app.useLogger(false);
  onTestFinished(() => app.close());
  await app.init();
  return { shop, queue: app.get(getQueueToken(name)), jobs: app.get(HoldfastTesting) };
}

it('welcomes once, and charges after 14 days', async () => {
  const { shop, queue, jobs } = await start('trials');
  await queue.enqueue('trial', 'ada');
  await jobs.advance(14 * DAY_MS - 1);
  expect(shop.charge).not.toHaveBeenCalled();
  await jobs.advance(1);
  expect([shop.mail.mock.calls.length, shop.charge.mock.calls.length]).toEqual([1, 1]);
});

it.each([
  [2, new Error('Unavailable.'), { result: 'shipped' }, 0],
  [3, new Error('The client timed out.'), { state: 'dead' }, 0],
  [1, new StepFailedError('nested', new Error('The client timed out.')), { state: 'dead' }, 0],
  [1, new UnrecoverableError('No such address.'), { result: 'refunded' }, 1],
])('after %i of %s, the order has %j', async (failures, error, expected, refunds) => {
  const { shop, queue, jobs } = await start('orders');
  for (let count = 0; count < failures; count++) shop.ship.mockRejectedValueOnce(error);
  const { id } = await queue.enqueue('order', { customer: 'ada', item: 'book' });
  await jobs.advance(60_000);
  expect(await queue.job(id)).toMatchObject(expected);
  expect([shop.charge.mock.calls.length, shop.refund.mock.calls.length]).toEqual([1, refunds]);
});

it('does not refund an order that may have shipped, and ships it with the same key after a retry', async () => {
  const { shop, queue, jobs } = await start('orders');
  shop.ship.mockRejectedValue(new Error('Unavailable.')).mockReturnValueOnce(new Promise(() => {}));
  const { id } = await queue.enqueue('order', { customer: 'ada', item: 'book' });
  await jobs.advance(60_000);
  expect(await queue.job(id)).toMatchObject({ state: 'dead' });
  shop.ship.mockResolvedValue(undefined);
  await queue.redrive([id]);
  await jobs.drain();
  expect(await queue.job(id)).toMatchObject({ result: 'shipped' });
  expect(new Set(shop.ship.mock.calls.map(([, { key }]) => key)).size).toBe(1);
  expect(shop.refund).not.toHaveBeenCalled();
});

it('refunds only the approved return', async () => {
  const { shop, queue, jobs } = await start('returns');
  await queue.send({ key: 'a' }, 'approved', { by: 'ada' });
  const returns = await queue.enqueueMany(['a', 'b', 'c'].map((payload) => ({ name: 'return', payload })));
  const results = Promise.all(returns.map(({ id }) => queue.waitFor(id)));
  await jobs.drain();
  await queue.send({ key: 'b' }, 'rejected', { reason: 'worn' });
  await jobs.advance(7 * DAY_MS);
  expect(await results).toEqual(['approved by ada', 'worn', 'expired']);
  expect(shop.refund).toHaveBeenCalledOnce();
});

it('completes a delivery after its dead parcel has been retried', async () => {
  const { shop, queue, jobs } = await start('deliveries');
  shop.ship.mockRejectedValue(new Error('Unavailable.')).mockResolvedValueOnce(undefined);
  const { id } = await queue.enqueue('delivery', ['book', 'lamp']);
  await jobs.advance(DAY_MS);
  expect(await queue.counts()).toMatchObject({ completed: 1, dead: 2 });
  shop.ship.mockReset();
  await queue.redrive('allDead');
  await jobs.advance(60_000);
  expect(await queue.job(id)).toMatchObject({ result: 2 });
  expect(shop.ship).toHaveBeenCalledOnce();
});
