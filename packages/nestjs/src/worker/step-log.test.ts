import 'reflect-metadata';
import { Test } from '@nestjs/testing';
import { expect, it, onTestFinished } from 'vitest';
import { getQueueToken, HoldfastModule, Process, Processor, RateLimited, Snooze } from '../index.js';
import { HoldfastTesting, HoldfastTestingModule } from '../testing/index.js';

const WEEK_MS = 604_800_000;
const file = new URL('../../../core/test/isolation/handlers/steps.mjs', import.meta.url);

@Processor('orders', { isolation: 'thread', file, names: ['nap', 'review'] })
class Orders {
  @Process('receive')
  receive(_job, { step }) {
    return step.receive('review', { messages: ['yes', 'no'], timeoutMs: WEEK_MS });
  }

  @Process('sleep')
  sleep(_job, { step }) {
    return step.sleep('trial', '1h 30m');
  }

  @Process('spawn')
  spawn(_job, { step }) {
    return step.spawn('parcels', [{ queue: 'parcels', name: 'ship', payload: null }]);
  }

  @Process('backoff')
  backoff(_job, { step }) {
    const backoff = { kind: 'fixed', baseMs: 30_000, jitter: 'none' };
    return step.run('charge', () => Promise.reject('Busy'), { backoff });
  }

  @Process('snooze')
  async snooze(_job, { step }) {
    await step.sleep('none', 0);
    throw new Snooze(250);
  }

  @Process('limit')
  limit() {
    throw new RateLimited(120_000);
  }
}

/** Runs a job until it waits. `lines` has what is logged about it, without its label. */
async function start(name: string) {
  const logged: string[] = [];
  const add = (level: string) => (line: string) => logged.push(`${level}: ${line}`);
  const imports = [HoldfastTestingModule, HoldfastModule.registerQueue({ name: 'orders' })];
  const app = await Test.createTestingModule({ imports, providers: [Orders] }).compile();
  app.useLogger({ log: add('log'), debug: add('debug'), warn: add('warn'), error: add('error') });
  onTestFinished(async () => {
    await app.close();
    app.useLogger(false);
  });
  await app.init();
  const [orders, testing] = [app.get(getQueueToken('orders')), app.get(HoldfastTesting)];
  const { id } = await orders.enqueue(name, null);
  await testing.drain({ timeoutMs: 30_000 });
  const label = ` Job ${id} (orders/${name})`;
  const lines = () => logged.filter((line) => line.includes(label)).map((line) => line.replace(label, ''));
  return { orders, testing, id, lines };
}

it.each([
  ['receive', ['debug: is waiting up to 7 days for the message "yes" or "no" in the step "review".']],
  ['sleep', ['debug: is sleeping for 1 hour 30 minutes in the step "trial".']],
  ['spawn', ['debug: is waiting for the jobs that it spawned in the step "parcels".']],
  [
    'backoff',
    [
      expect.stringContaining('which will be retried in 30 seconds'),
      'debug: is waiting 30 seconds for the next attempt of the step "charge".',
    ],
  ],
  ['snooze', [expect.stringContaining('was snoozed for 250 ms.')]],
  ['limit', [expect.stringContaining('was rate limited for 2 minutes.')]],
])('logs why a job waits: %s', async (name, expected) => {
  expect((await start(name)).lines()).toEqual(expected);
});

it('logs the wait of an isolated handler, and the message that its timeout leaves unread', async () => {
  const { orders, testing, id, lines } = await start('review');
  await orders.send(id, 'yse');
  await testing.advance(60_000);
  expect([...new Set(lines())]).toEqual([
    'debug: is waiting up to 1 minute for the message "yes" in the step "review".',
    expect.stringMatching(/^warn: timed out .* unread messages named "yse"/),
  ]);
}, 60_000);
