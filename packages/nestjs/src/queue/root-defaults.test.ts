import { expect, it } from 'vitest';
import { startApp } from '../../test/start-app.js';
import { getFlowsToken, getQueueToken, HoldfastModule, Process, Processor, Scheduled } from '../index.js';
import { HoldfastTesting, HoldfastTestingModule } from '../testing/index.js';

@Processor('mail')
class Mailer {
  @Scheduled({ cron: '0 * * * *' })
  @Process('digest')
  digest() {}
}

it('applies the defaults of forRoot where neither the queue nor the job sets an option', async () => {
  const fax = { name: 'fax', defaults: { priority: 3, maxAttempts: undefined } };
  const imports = [HoldfastModule.registerQueue({ name: 'mail' }, fax), HoldfastTestingModule];
  const { app } = await startApp({ imports, providers: [Mailer] }, { defaults: { maxAttempts: 2, priority: 7 } });
  await app.get(getQueueToken('mail')).enqueue('send', null, { maxAttempts: 9 });
  await app.get(getFlowsToken()).enqueue({ only: app.get(getQueueToken('fax')).draft('dial', null) });
  await app.get(HoldfastTesting).advance(3_600_000);
  expect(app.get(HoldfastTesting).enqueued()).toMatchObject([
    { name: 'send', maxAttempts: 9, priority: 7 },
    { name: 'dial', maxAttempts: 2, priority: 3 },
    { name: 'digest', maxAttempts: 2, priority: 7 },
  ]);
});

it.each([
  [{ maxAttempts: 0 }, /forRoot\(\): defaults.maxAttempts must be/],
  [{ attempts: 3 }, /forRoot\(\): defaults.attempts .*maxAttempts/],
  [3, /forRoot\(\): defaults must be/],
])('rejects the defaults %j', async (defaults, message) => {
  await expect(startApp({}, { defaults })).rejects.toThrow(message);
});
