import { isUtf8 } from 'node:buffer';
import { hash } from 'node:crypto';
import type { JobId, LeasedJob } from '@holdfast/contract';
import { parseId } from '@holdfast/contract/internal';
import { DEFAULT_JOB_NAME } from '../../queues/gateway-queues.js';
import { ACCOUNT, type SqsQueue } from '../queues/queue-registry.js';
import {
  type Attribute,
  digestOf,
  ENCODING_ATTRIBUTE,
  fromHeaders,
  isSqsText,
  NAME_ATTRIBUTE,
  writeAttributes,
} from './message-attributes.js';

/** What the messages of one response have in common. */
export interface Delivery {
  readonly queue: SqsQueue;
  readonly atMs: number;
  /** The requested message attributes: names, `All`, or prefixes that end in `.*`. */
  readonly patterns: readonly string[];
  readonly systemNames: readonly string[];
}

export function toMessage(job: LeasedJob, receiptHandle: string, delivery: Delivery): object {
  const attributes = requestedAttributes(job, delivery.patterns);
  let body = delivery.queue.jobs.toBody(job);
  if (typeof body !== 'string' && isUtf8(body)) body = Buffer.from(body).toString();
  if (typeof body !== 'string' || !isSqsText(body)) {
    body = Buffer.from(body).toString('base64');
    // Included even if it was not requested, because the body cannot be understood without it.
    attributes.push({ name: ENCODING_ATTRIBUTE, type: 'String', value: 'base64' });
  }
  return {
    MessageId: job.id,
    ReceiptHandle: receiptHandle,
    Body: body,
    MD5OfBody: hash('md5', body),
    Attributes: systemAttributes(job, delivery),
    MessageAttributes: writeAttributes(attributes),
    MD5OfMessageAttributes: digestOf(attributes),
  };
}

export function sequenceNumberOf({ isFifo }: SqsQueue, id: JobId): string | undefined {
  return isFifo
    ? parseId(id.slice(0, id.indexOf('-')), id)
        ?.toString()
        .padStart(20, '0')
    : undefined;
}

function requestedAttributes(job: LeasedJob, patterns: readonly string[]): Attribute[] {
  if (patterns.length === 0) return [];
  const all = fromHeaders(job);
  if (job.name !== DEFAULT_JOB_NAME) all.push({ name: NAME_ATTRIBUTE, type: 'String', value: job.name });
  if (patterns.includes('All') || patterns.includes('*')) return all;
  return all.filter(({ name }) =>
    patterns.some((pattern) => (pattern.endsWith('.*') ? name.startsWith(pattern.slice(0, -2)) : name === pattern)),
  );
}

function systemAttributes(job: LeasedJob, { queue, atMs, systemNames }: Delivery): object | undefined {
  if (systemNames.length === 0) return undefined;
  const all = {
    SenderId: ACCOUNT,
    SentTimestamp: String(job.enqueuedAtMs),
    ApproximateReceiveCount: String(job.attempt),
    // A claim does not return earlier attempts, so the enqueue stands in for the first of them.
    ApproximateFirstReceiveTimestamp: String(job.attempt === 1 ? atMs : job.enqueuedAtMs),
    MessageGroupId: job.group,
    MessageDeduplicationId: job.meta?.sqsDeduplicationId,
    SequenceNumber: sequenceNumberOf(queue, job.id),
    AWSTraceHeader: job.meta?.sqsTraceHeader,
  };
  if (systemNames.includes('All')) return all;
  return Object.fromEntries(Object.entries(all).filter(([name]) => systemNames.includes(name)));
}
