import { SeededRandom } from '@holdfast/testing';
import { chooseSeed } from '@holdfast/testing/internal';
import { expect, it } from 'vitest';
import { openStore, STORE_KINDS } from '../harness.js';
import { credentials, rawRequest, readAll, serveSqs, UNSIGNED } from './sqs-harness.js';

const seed = chooseSeed();
const ACTIONS = [
  ...['SendMessage', 'DeleteMessage', 'ChangeMessageVisibility'].flatMap((action) => [action, `${action}Batch`]),
  ...'ReceiveMessage CreateQueue DeleteQueue PurgeQueue GetQueueUrl'.split(' '),
  ...'ListQueues GetQueueAttributes SetQueueAttributes'.split(' '),
];
const TEXTS = ['', '\0', '\ud800', '😀', '%', '%00', '__proto__', 'constructor', 'holdfast.name', 'x'.repeat(300)];
const VALUES: unknown[] = [...TEXTS, null, true, -1, 0, 0.5, 1e300, [], [null], {}, { toString: 0 }];

/** Has the parameters of every action. */
function validInput(queue: string, ReceiptHandle: string): object {
  const entry = {
    MessageBody: 'a',
    MessageGroupId: 'g',
    MessageDeduplicationId: queue.endsWith('.fifo') ? 'd' : null,
    MessageAttributes: { a: { DataType: 'String', StringValue: '1' }, b: { DataType: 'Binary', BinaryValue: 'AA==' } },
    DelaySeconds: 0,
    VisibilityTimeout: 0,
    ReceiptHandle,
  };
  return {
    ...entry,
    QueueUrl: queue,
    QueueName: queue,
    Entries: ['a', 'b'].map((Id) => ({ ...entry, Id })),
    Attributes: { VisibilityTimeout: '5', RedrivePolicy: '{"maxReceiveCount":2}' },
    AttributeNames: ['All'],
    MessageAttributeNames: ['All'],
    MaxNumberOfMessages: 10,
    MaxResults: 1,
    NextToken: '',
  };
}

function mutateValue(random: SeededRandom, value: unknown): unknown {
  if (random.chance(0.07)) return random.pick(VALUES);
  if (Array.isArray(value)) return value.map((item) => mutateValue(random, item));
  if (typeof value !== 'object' || value === null) return value;
  return Object.fromEntries(
    Object.entries(value).map(([key, item]) => [
      random.chance(0.04) ? random.pick(TEXTS) : key,
      mutateValue(random, item),
    ]),
  );
}

function mutateBytes(random: SeededRandom, text: string): Buffer {
  const at = random.below(text.length);
  const inserted = random.chance(0.5) ? random.bytes(random.below(3)) : Buffer.from(random.pick(TEXTS));
  return Buffer.concat([Buffer.from(text.slice(0, at)), inserted, Buffer.from(text.slice(at + random.below(4)))]);
}

it.for(STORE_KINDS)(
  `blames the client for bad parameters on the %s store (HOLDFAST_SEED=${seed})`,
  { timeout: 90_000 },
  async (kind, context) => {
    const random = new SeededRandom(seed);
    const options = { ...UNSIGNED, queues: { q: {}, 'q.fifo': {}, '*': {} } };
    const { post, errors } = await serveSqs(context, { store: await openStore(context, kind) }, options);
    const statuses = new Set<number>();
    let handle = '1:1:a:a';
    for (let count = kind === 'log' ? 500 : 150; count > 0; count--) {
      const action = random.pick(ACTIONS);
      const json = JSON.stringify(mutateValue(random, validInput(random.pick(['q', 'q.fifo']), handle)));
      const response = await post(action, random.chance(0.1) ? mutateBytes(random, json) : json);
      const output = JSON.parse(await response.text());
      expect(errors, `${action} ${json}`).toEqual([]);
      expect([response.headers.has('x-amzn-query-error'), '__type' in output]).toEqual([!response.ok, !response.ok]);
      statuses.add(Math.floor(response.status / 100));
      handle = output.Messages?.[0].ReceiptHandle ?? handle;
    }
    expect(statuses).toEqual(new Set([2, 4]));
  },
);

it(`rejects damaged HTTP and signatures (HOLDFAST_SEED=${seed})`, async (context) => {
  const random = new SeededRandom(seed);
  const { open, errors, sqs } = await serveSqs(context, { store: await openStore(context) });
  const date = new Date().toISOString().replace(/[:-]|\.\d+/g, '');
  const headers =
    `X-Amz-Date: ${date}\r\nAuthorization: AWS4-HMAC-SHA256 ` +
    `Credential=${credentials.accessKeyId}/${date.slice(0, 8)}/r/sqs/aws4_request, ` +
    `SignedHeaders=__proto__;host;x-amz-target, Signature=${'0'.repeat(64)}\r\n`;
  const request = rawRequest('CreateQueue', '{"QueueName":"q"}').replace('Host', `${headers}Host`);
  const reply = async (data: string | Buffer) => readAll((await open(data)).end());
  expect(await reply(request)).toContain('SignatureDoesNotMatch');
  for (let count = 0; count < 600; count++)
    expect(await reply(mutateBytes(random, request))).toMatch(/^(HTTP\/1.1 4|$)/);
  expect((await sqs.listQueues({})).QueueUrls).toBeUndefined();
  expect(errors).toEqual([]);
});
