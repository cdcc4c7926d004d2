import type { JobDetail, JobError, LeasedJob, LeaseRef, SettleResult } from '@holdfast/contract';
import { describedValue } from '@holdfast/contract/internal';
import { pause, type Receipt } from '@holdfast/core/internal';
import type { GatewayParts } from '../../protocol-server.js';
import type { Client } from '../http/connections.js';
import { type Input, integerOf, missing, requiredText, textsOf } from '../input.js';
import type { SqsQueue } from '../queues/queue-registry.js';
import { SqsError } from '../sqs-error.js';
import { ClaimLimiter } from './claim-limiter.js';
import { toMessage } from './to-message.js';

const HANDLE = /^([1-9]\d{0,9}):(\d{1,16}):([\w.-]{1,100}):([!-~]{1,200})$/;
const ISSUED_MAX = 50_000;
/** For a visibility timeout of 0. If the lease expired before the job was returned, its backoff would apply. */
const RETURN_LEASE_MS = 10_000;
const RETURNED: JobError = {
  class: 'MessageReturned',
  message: 'The SQS client set the visibility timeout to 0.',
  origin: 'client',
};

/**
 * Receives, deletes and changes the visibility of messages. Receipt handles are not trusted: unless this process issued
 * one for the queue, its job is read and checked against the allow-list. Any gateway can therefore accept any handle.
 */
export class Receiver {
  readonly #parts: GatewayParts;
  readonly #claims: ClaimLimiter;
  /** The queue names of unsettled handles. Forgetting one costs only a read. */
  readonly #issued = new Map<string, string>();

  constructor(parts: GatewayParts) {
    this.#parts = parts;
    this.#claims = new ClaimLimiter(parts);
  }

  async receive(queue: SqsQueue, input: Input, client: Client): Promise<object> {
    const { VisibilityTimeout, ReceiveMessageWaitTimeSeconds } = queue.attributes;
    const patterns = textsOf(input, 'MessageAttributeNames');
    const systemNames = [...textsOf(input, 'AttributeNames'), ...textsOf(input, 'MessageSystemAttributeNames')];
    const leaseMs = 1000 * (integerOf(input, 'VisibilityTimeout') ?? Number(VisibilityTimeout));
    const request = {
      queues: [queue.name],
      limit: integerOf(input, 'MaxNumberOfMessages') ?? 1,
      leaseMs: leaseMs || RETURN_LEASE_MS,
      waitMs: 1000 * (integerOf(input, 'WaitTimeSeconds') ?? Number(ReceiveMessageWaitTimeSeconds)),
      maxReceiveCount: queue.maxReceiveCount,
      worker: client.name,
      signal: client.signal,
    };
    const { claims, clock } = this.#parts;
    await claims.refresh();
    const names = claims.namesOf(queue.jobs);
    if (names === undefined) return pause(clock, request.waitMs, client.signal).then(() => ({}));
    const jobs = await this.#claims.claim({ ...request, ...names });
    if (jobs.length === 0) return {};
    const delivery = { queue, atMs: clock.now(), patterns, systemNames };
    if (leaseMs === 0) await Promise.all(jobs.map((job) => this.#setVisibility(job, 0)));
    return { Messages: jobs.map((job) => toMessage(job, this.#issue(job, delivery.atMs), delivery)) };
  }

  async delete(queue: SqsQueue, input: Input): Promise<object> {
    const handle = requiredText(input, 'ReceiptHandle');
    const receipt = parseHandle(handle);
    if (this.#issued.get(handle) !== queue.name && !(await this.#find(queue, receipt))) return {};
    this.#issued.delete(handle);
    // On a FIFO queue, an older receipt would start the group's next message while a client works on this one.
    const keepsOrder = (job: JobDetail) => !queue.isFifo || job.attempts === receipt.attempt || job.state === 'dead';
    await this.#parts.workers.ackReceipt(receipt, (job) => job.queue === queue.name && keepsOrder(job));
    return {};
  }

  async changeVisibility(queue: SqsQueue, input: Input): Promise<object> {
    const handle = requiredText(input, 'ReceiptHandle');
    const seconds = integerOf(input, 'VisibilityTimeout') ?? missing('VisibilityTimeout');
    const receipt = parseHandle(handle);
    const isAllowed = this.#issued.get(handle) === queue.name || (await this.#find(queue, receipt));
    if (isAllowed && (await this.#setVisibility(receipt, seconds)) === 'ok') return {};
    throw new SqsError('MessageNotInflight', `The message ${receipt.id} is not in flight with this receipt handle.`);
  }

  #issue({ id, token, attempt, queue, enqueuedAtMs }: LeasedJob, atMs: number): string {
    // The store's clock may be ahead of this one.
    const handle = `${attempt}:${Math.ceil(Math.max(atMs, enqueuedAtMs))}:${token}:${id}`;
    if (this.#issued.size === ISSUED_MAX) this.#issued.clear();
    this.#issued.set(handle, queue);
    return handle;
  }

  /** Zero fails the attempt, because a release would not count the receive. */
  async #setVisibility(lease: LeaseRef, seconds: number): Promise<SettleResult> {
    const { workers } = this.#parts;
    if (seconds > 0) return workers.extend(lease, 1000 * seconds);
    await workers.expectLateAck(lease);
    return workers.fail(lease, RETURNED, { retryInMs: 0 });
  }

  /** A job that the client may not see is indistinguishable from a deleted one. */
  async #find(queue: SqsQueue, { id }: Receipt): Promise<JobDetail | undefined> {
    const job = await this.#parts.store.job(id);
    return job?.queue === queue.name && queue.jobs.delivers(job.name) ? job : undefined;
  }
}

function parseHandle(handle: string): Receipt {
  const [, attempt, atMs, token, id] = HANDLE.exec(handle) ?? [];
  if (id && token) return { id, token, attempt: Number(attempt), atMs: Number(atMs) };
  const rule = 'ReceiptHandle must come from ReceiveMessage';
  throw new SqsError('ReceiptHandleIsInvalid', `${rule}, but received ${describedValue(handle)}.`);
}
