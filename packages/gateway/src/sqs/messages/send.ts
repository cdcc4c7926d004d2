import { hash } from 'node:crypto';
import { InvalidArgumentError, type JobId, type JobMeta, type NewJob } from '@holdfast/contract';
import { payloadBytes, STORE_LIMITS } from '@holdfast/contract/internal';
import type { JobOptions } from '@holdfast/core';
import type { GatewayParts } from '../../protocol-server.js';
import { type Input, integerOf, missing, requiredText, textOf } from '../input.js';
import type { SqsQueue } from '../queues/queue-registry.js';
import { SqsError } from '../sqs-error.js';
import { entriesOf, runBatch } from './batch.js';
import {
  type Attribute,
  digestOf,
  ENCODING_ATTRIBUTE,
  isBase64,
  isSqsText,
  NAME_ATTRIBUTE,
  readAttributes,
  toHeaders,
} from './message-attributes.js';
import { sequenceNumberOf } from './to-message.js';

const DEDUPLICATION_WINDOW_MS = 300_000;

type Writable<Fields> = { -readonly [Name in keyof Fields]: Fields[Name] };

interface ValidMessage {
  /** Only in a batch. */
  readonly Id?: unknown;
  readonly job: NewJob;
  readonly body: string;
  readonly attributes: readonly Attribute[];
  readonly systemAttributes: readonly Attribute[];
}

export async function sendMessage({ store }: GatewayParts, queue: SqsQueue, input: Input): Promise<object> {
  const message = await readMessage(queue, input);
  const [enqueued] = await store.enqueue([message.job]);
  return confirmation(queue, message, enqueued!.id);
}

/** The valid entries share one enqueue, which keeps their order. */
export async function sendMessageBatch(parts: GatewayParts, queue: SqsQueue, input: Input): Promise<object> {
  const entries = entriesOf(input);
  const bytes = payloadBytes(entries.map(({ MessageBody }) => (typeof MessageBody === 'string' ? MessageBody : '')));
  if (bytes > STORE_LIMITS.payloadBytesMax) {
    const rule = `The bodies of a batch must total at most ${STORE_LIMITS.payloadBytesMax} bytes`;
    throw new SqsError('BatchRequestTooLong', `${rule}, but have ${bytes}. Send smaller batches.`);
  }
  const { Successful: valid, Failed } = await runBatch(entries, (one) => readMessage(queue, one), parts.reportError);
  const enqueued = valid.length === 0 ? [] : await parts.store.enqueue(valid.map(({ job }) => job));
  return { Successful: valid.map((message, index) => confirmation(queue, message, enqueued[index]!.id)), Failed };
}

function confirmation(queue: SqsQueue, message: ValidMessage, id: JobId): object {
  return {
    Id: message.Id,
    MessageId: id,
    MD5OfMessageBody: hash('md5', message.body),
    MD5OfMessageAttributes: digestOf(message.attributes),
    MD5OfMessageSystemAttributes: digestOf(message.systemAttributes),
    SequenceNumber: sequenceNumberOf(queue, id),
  };
}

async function readMessage(queue: SqsQueue, input: Input): Promise<ValidMessage> {
  const body = readBody(queue, input);
  const attributes = readAttributes(input, 'MessageAttributes');
  const systemAttributes = readAttributes(input, 'MessageSystemAttributes');
  const { headers, ...types } = toHeaders(attributes);
  const meta: Writable<JobMeta> = types;
  for (const { name, value } of systemAttributes) {
    if (name !== 'AWSTraceHeader') throw new InvalidArgumentError('A system attribute', name, 'AWSTraceHeader');
    meta.sqsTraceHeader = value;
  }
  const options: Writable<JobOptions> = {};
  const group = identifierOf(input, 'MessageGroupId');
  const delayMs = 1000 * readDelay(queue, input);
  const deduplicationId = readDeduplicationId(queue, input, body);
  if (deduplicationId !== undefined) {
    const key = dedupeKey(queue, group ?? missing('MessageGroupId'), deduplicationId);
    options.dedupe = { key, windowMs: DEDUPLICATION_WINDOW_MS };
    meta.sqsDeduplicationId = deduplicationId;
  }
  if (group !== undefined) options.group = group;
  if (delayMs > 0) options.delayMs = delayMs;
  if (headers !== undefined) options.headers = headers;
  // The application's handlers do not receive through the gateway, so only this limits their attempts.
  if (queue.maxReceiveCount !== undefined) options.maxAttempts = queue.maxReceiveCount;
  const attribute = (wanted: string): string | undefined => attributes.find(({ name }) => name === wanted)?.value;
  const payload = decoded(body, attribute(ENCODING_ATTRIBUTE));
  const job = await queue.jobs.toJob(payload, options, attribute(NAME_ATTRIBUTE), meta);
  return { job, body, attributes, systemAttributes };
}

function readBody({ attributes }: SqsQueue, input: Input): string {
  const body = requiredText(input, 'MessageBody');
  const bytes = Buffer.byteLength(body);
  if (bytes > Number(attributes.MaximumMessageSize)) {
    throw new InvalidArgumentError('The size of MessageBody', bytes, `at most ${attributes.MaximumMessageSize} bytes`);
  }
  if (isSqsText(body)) return body;
  throw new SqsError('InvalidMessageContents', 'MessageBody has characters that SQS does not allow. Encode it first.');
}

function decoded(body: string, encoding: string | undefined): string | Buffer {
  if (encoding === undefined) return body;
  if (encoding !== 'base64') throw new InvalidArgumentError(ENCODING_ATTRIBUTE, encoding, "'base64'");
  if (isBase64(body)) return Buffer.from(body, 'base64');
  throw new SqsError('InvalidMessageContents', `With ${ENCODING_ATTRIBUTE}, MessageBody must be padded base64.`);
}

function readDelay({ isFifo, attributes }: SqsQueue, input: Input): number {
  const seconds = integerOf(input, 'DelaySeconds');
  if (isFifo && seconds) throw new InvalidArgumentError('DelaySeconds', seconds, 'omitted for a FIFO queue');
  return isFifo || seconds === undefined ? Number(attributes.DelaySeconds) : seconds;
}

function readDeduplicationId({ isFifo, attributes }: SqsQueue, input: Input, body: string): string | undefined {
  const name = 'MessageDeduplicationId';
  const id = identifierOf(input, name);
  if (!isFifo && id !== undefined) throw new InvalidArgumentError(name, id, 'omitted for a standard queue');
  if (!isFifo || id !== undefined) return id;
  if (attributes.ContentBasedDeduplication === 'true') return hash('sha256', body);
  throw new InvalidArgumentError(name, `Pass ${name}, or enable ContentBasedDeduplication for the queue.`);
}

/** Distinct from the application's keys, and from those of a deleted queue with the same name. */
function dedupeKey({ attributes, record }: SqsQueue, group: string, id: string): string {
  const scoped = attributes.DeduplicationScope === 'messageGroup' ? hash('sha256', `${group} ${id}`) : id;
  return `sqs:${record?.deletions ?? 0}:${scoped}`;
}

function identifierOf(input: Input, name: string): string | undefined {
  const value = textOf(input, name);
  if (value === undefined || /^[!-~]{1,128}$/.test(value)) return value;
  throw new InvalidArgumentError(name, value, '1 to 128 ASCII letters, digits or punctuation marks');
}
