import { expect, it } from 'vitest';
import { startApp } from '../../test/start-app.js';
import { getQueueToken, HoldfastModule, Process, Processor, Scheduled } from '../index.js';
import { HoldfastTestingModule } from '../testing/index.js';

@Processor('mail')
class Digest {
  @Scheduled({ inject: ['OPTIONS'], useFactory: async (options) => options })
  @Process('digest')
  run() {}
}

async function scheduleWith(useValue: unknown) {
  const imports = [HoldfastModule.registerQueue({ name: 'mail' }), HoldfastTestingModule];
  const { app } = await startApp({ imports, providers: [Digest, { provide: 'OPTIONS', useValue }] });
  return app.get(getQueueToken('mail')).getSchedule('digest');
}

it('declares the schedule that a factory returns, unless it is disabled', async () => {
  expect(await scheduleWith({ cron: '0 3 * * *', disabled: false })).toMatchObject({ timing: { cron: '0 3 * * *' } });
  expect(await scheduleWith({ cron: undefined, disabled: true })).toBeUndefined();
});

it.each([null, { cron: undefined }, { everyMs: 5000, disabled: 'false' }])('fails the boot for %j', async (options) => {
  await expect(scheduleWith(options)).rejects.toThrow('Digest.run');
});
