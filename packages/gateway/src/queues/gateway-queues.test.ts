import { levelsOf, withoutMeta } from '@holdfast/contract/internal';
import { rawCodec } from '@holdfast/core';
import { mergedDefaults, QueueRules } from '@holdfast/core/internal';
import { expect, it } from 'vitest';
import { GatewayQueues } from './gateway-queues.js';

const queues = new GatewayQueues(
  { '*': { defaults: { priority: 5, retryForMs: 5000 } }, mail: { envelope: true } },
  (name) => (name === 'registered' ? {} : undefined),
  async (name) => new QueueRules(name, {}, { isRegistered: name === 'elsewhere' }),
);
const mail = queues.get('mail')!;

it.each(['', 'holdfast.audit', 'x'.repeat(101)])('does not admit the queue "%s" through a wildcard', (name) => {
  expect(queues.get(name)).toBeUndefined();
});

it('stores a limit on attempts only in queues that an application has registered', async () => {
  expect(await queues.get('other')?.toJob('a', {})).toMatchObject({ name: 'message', maxAttempts: null });
  expect(await queues.get('registered')?.toJob('a', {})).not.toHaveProperty('maxAttempts');
  expect(await queues.get('elsewhere')?.toJob('a', {})).not.toHaveProperty('maxAttempts');
});

it('gives its built-in defaults the lowest level, so that any others replace them', async () => {
  expect(levelsOf(await mail.toJob('{"name":"a","payload":1}', {}))).toMatchObject({
    maxAttempts: 'builtIn',
    backoff: 'builtIn',
  });
  const published = { defaults: mergedDefaults({ maxAttempts: 3 }) };
  const followed = new GatewayQueues(
    '*',
    () => undefined,
    async (name) => new QueueRules(name, {}, published),
  );
  const job = await followed.get('q')!.toJob('a', {});
  expect([job.maxAttempts, levelsOf(job)]).toMatchObject([3, { maxAttempts: 'application', backoff: 'builtIn' }]);
});

it('gives a message the default retryForMs', async () => {
  const job = await queues.get('other')?.toJob('a', { headers: { tenant: 'a' } });
  expect(withoutMeta(job)).toMatchObject({ retryForMs: 5000, headers: { tenant: 'a' } });
});

it.each([
  [0xef, 0xbb, 0xbf, 0],
  [0xff, 1],
])('keeps the bytes of a body for rawCodec (%#)', async (...bytes) => {
  const { payload } = await queues.get('other')!.toJob(Buffer.from(bytes), {});
  expect(rawCodec.decode(payload)).toEqual(Buffer.from(bytes));
});

it("keeps the text of an envelope's payload, in either order of the fields", async () => {
  const payload = '{"id": 9007199254740993, "name": "inner"}';
  for (const body of [`{"name": "s\\u0065nd", "payload": ${payload}}\n`, `{ "payload":${payload} ,"name":"send" }`]) {
    expect(mail.toBody(await mail.toJob(body, {}))).toBe(`{"name":"send","payload":${payload}}`);
  }
  expect(mail.toBody({ name: 'a', payload: 'hi' })).toBe('{"name":"a","payload":"aGk=","encoding":"base64"}');
});

it.each(['text', '{"name":"a"}', '{"name":1,"payload":1}', '{"name":"a","payload":1,"delay":5}'])(
  'rejects the envelope %s',
  async (body) => {
    await expect(mail.toJob(body, {})).rejects.toThrow('exactly the fields name and payload');
  },
);
