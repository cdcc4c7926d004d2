import { memoryStore, SeededRandom, VirtualClock } from '@holdfast/testing';
import { expect, it } from 'vitest';
import { z } from 'zod';
import { richCodec } from '../../codecs/rich-codec.js';
import { Queue } from '../../producer/queue.js';
import { JobValidator } from './job-validator.js';

const settings = { schemas: { send: z.object({ to: z.email() }) }, codec: richCodec };
const queue = new Queue('eu.mail', { store: memoryStore({ clock: new VirtualClock(), random: new SeededRandom(1) }) });
const validator = new JobValidator({
  queues: () => new Map([['eu.mail', { queue, settings }]]),
  handledNames: () => [],
});

it("validates a value with the queue's schema and encodes it with the queue's codec", async () => {
  const valid = { to: 'ada@example.org' };
  expect(await validator.encode('eu.mail', 'send', valid)).toEqual(richCodec.encode(valid, 'payload'));
  await expect(validator.encode('eu.mail', 'send', { to: 1 })).rejects.toThrow('payload.to');
});

it('decodes a stored payload before it validates it', async () => {
  await validator.checkEncoded('eu.mail', 'send', richCodec.encode({ to: 'ada@example.org' }, 'payload'));
  await expect(validator.checkEncoded('eu.mail', 'send', richCodec.encode({}, 'payload'))).rejects.toThrow(
    'payload.to',
  );
  await expect(validator.checkEncoded('eu.mail', 'other', '{')).rejects.toThrow('cannot be decoded');
  await expect(validator.checkEncoded('unregistered', 'send', '{')).resolves.toBeUndefined();
});
