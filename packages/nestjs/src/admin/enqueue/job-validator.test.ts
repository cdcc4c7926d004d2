import { richCodec } from '@holdfast/core';
import { expect, it } from 'vitest';
import { z } from 'zod';
import { startApp } from '../../../test/start-app.js';
import { HoldfastModule } from '../../holdfast.module.js';
import { JobValidator } from './job-validator.js';

async function startValidator(): Promise<JobValidator> {
  const schemas = { send: z.object({ to: z.email() }) };
  const queues = HoldfastModule.registerQueue({ name: 'mail', queueName: 'eu.mail', schemas, codec: richCodec });
  const { app } = await startApp({ imports: [queues], providers: [JobValidator] });
  return app.get(JobValidator);
}

it("validates a value with the queue's schema and encodes it with the queue's codec", async () => {
  const validator = await startValidator();
  const valid = { to: 'ada@example.org' };
  expect(await validator.encode('eu.mail', 'send', valid)).toEqual(richCodec.encode(valid, 'payload'));
  await expect(validator.encode('eu.mail', 'send', { to: 1 })).rejects.toThrow('payload.to');
});

it('decodes a stored payload before it validates it', async () => {
  const validator = await startValidator();
  await validator.checkEncoded('eu.mail', 'send', richCodec.encode({ to: 'ada@example.org' }, 'payload'));
  await expect(validator.checkEncoded('eu.mail', 'send', richCodec.encode({}, 'payload'))).rejects.toThrow(
    'payload.to',
  );
  await expect(validator.checkEncoded('eu.mail', 'other', '{')).rejects.toThrow('cannot be decoded');
  await expect(validator.checkEncoded('unregistered', 'send', '{')).resolves.toBeUndefined();
});
