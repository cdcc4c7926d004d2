import { randomUUID } from 'node:crypto';
import {
  type Clock,
  type EnqueueOptions,
  type Entry,
  type EntryWrite,
  InvalidArgumentError,
  type JobId,
  type JobStore,
  MailboxFullError,
  type SendResult,
  StoreFullError,
} from '@holdfast/contract';
import {
  checkedRequestId,
  checkOptions,
  checkText,
  describedValue,
  identityOf,
  STEPS_NAMESPACE as namespace,
  optionsOf,
  readPrefix,
  SerialQueue,
  sortable,
  stepKeys,
  storeTime,
  wakeWrite,
} from '@holdfast/contract/internal';
import type { PayloadCodec } from '../codecs/payload-codec.js';
import { DAY_MS, encodeValue, type Message, recordWrite, STEP_LIMITS } from './storage/step-records.js';

const UNREAD_KEPT_MS = 7 * DAY_MS;
const REQUEST_KEPT_MS = DAY_MS;
const MESSAGES_PER_READ = 20;
/** A message's position is its time in microseconds, raised where that would not follow its predecessor's. */
const POSITIONS_PER_MS = 1000;

/** A job's id, or a key that any job of the queue can read. */
export type Recipient = JobId | { readonly key: string };

export interface SendOptions<Transaction = never> extends EnqueueOptions<Transaction> {
  /**
   * Makes the call safe to repeat for 24 hours. A second message to the same recipient with this id is not stored, even
   * if its name or payload differs, and the result is `duplicate`.
   * @defaultValue None
   * @range 1 to 200 bytes
   */
  readonly requestId?: string;
}

interface Outgoing extends Pick<Message, 'jobId' | 'name' | 'payload'> {
  readonly to: Recipient;
  readonly mailbox: string;
  readonly requestKey: string | undefined;
}

/** Sends the messages of one queue. */
export class Mailboxes {
  readonly #store: JobStore<unknown>;
  readonly #queue: string;
  readonly #codec: PayloadCodec;
  readonly #clock: Clock;
  /** Sends to one mailbox take turns, which keeps them in order and within its limit. */
  readonly #sends = new SerialQueue();
  #position = 0;

  constructor(store: JobStore, queue: string, codec: PayloadCodec, clock: Clock) {
    this.#clock = clock;
    this.#store = store;
    this.#queue = queue;
    this.#codec = codec;
  }

  async send(to: Recipient, name: string, value: unknown, options: SendOptions<unknown>): Promise<SendResult> {
    checkRecipient(to);
    checkText('name', name, STEP_LIMITS.nameBytesMax);
    checkOptions(optionsOf('send'), options, ['requestId', 'transaction']);
    const requestId = checkedRequestId(options);
    const mailbox = stepKeys.mailbox(typeof to === 'string' ? to : { queue: this.#queue, key: to.key });
    const message: Outgoing = {
      to,
      mailbox,
      name,
      jobId: typeof to === 'string' ? to : undefined,
      payload: value === undefined ? undefined : encodeValue(this.#codec, value, 'payload'),
      requestKey: requestId === undefined ? undefined : stepKeys.request(mailbox, requestId),
    };
    if (options.transaction !== undefined) return this.#sendIn(options.transaction, message);
    return this.#sends.take(() => this.#send(message), mailbox);
  }

  async #send(message: Outgoing): Promise<SendResult> {
    const { to, mailbox, jobId, requestKey } = message;
    const prefix = stepKeys.messages(mailbox);
    const [{ entries, total = 0, nowMs }, job] = await Promise.all([
      this.#store.entries({ namespace, prefix, limit: 1, descending: true, count: true }),
      jobId === undefined ? undefined : this.#store.job(jobId),
    ]);
    if (jobId !== undefined && job?.queue !== this.#queue) return 'missing';
    const hasEnded = job?.state === 'completed' || job?.state === 'cancelled';
    const unread =
      total < STEP_LIMITS.unreadMessagesMax ? total : (await currentMessages(this.#store, mailbox, nowMs)).length;
    if (hasEnded || unread >= STEP_LIMITS.unreadMessagesMax) {
      const earlier = requestKey && (await this.#store.entries({ namespace, keys: [requestKey] })).entries[0];
      if (earlier) return 'duplicate';
      if (hasEnded) return 'ended';
      throw new MailboxFullError(typeof to === 'string' ? `job ${to}` : `the key ${describedValue(to.key)}`, unread);
    }
    this.#position = Math.max(this.#position, Number.parseInt(entries[0]?.key.slice(prefix.length) ?? '0', 36));
    const writes = this.#writes(message, nowMs, job && identityOf(job));
    const { outcome } = await this.#store.commit({ writes }).catch(async (error) => {
      // A message that lets an existing job finish may use the reserve.
      if (!(error instanceof StoreFullError)) throw error;
      const isAwaited = job === undefined ? await this.#hasWaiters(mailbox) : job.state !== 'dead';
      if (!isAwaited) throw error;
      return this.#store.commit({ writes, essential: true });
    });
    return outcome === 'committed' ? 'stored' : 'duplicate';
  }

  async #hasWaiters(mailbox: string): Promise<boolean> {
    return (await this.#store.entries({ namespace, prefix: stepKeys.waiters(mailbox), limit: 1 })).entries.length > 0;
  }

  /** Reads only through the transaction, because open transactions may be holding all connections. */
  async #sendIn(transaction: unknown, message: Outgoing): Promise<SendResult> {
    const store = this.#store;
    const mayHaveVirtualTime = store.capabilities.kind === 'memory';
    const nowMs = mayHaveVirtualTime ? await storeTime(store) : this.#clock.now();
    const job = message.jobId === undefined ? undefined : await store.jobInTransaction?.(message.jobId, transaction);
    await store.commit({ writes: this.#writes(message, nowMs, job && identityOf(job)) }, { transaction });
    return 'stored';
  }

  /** Only the first write, that of the request id, can conflict. */
  #writes({ mailbox, requestKey, jobId, name, payload }: Outgoing, atMs: number, identity?: string): EntryWrite[] {
    this.#position = Math.max(this.#position + 1, atMs * POSITIONS_PER_MS);
    const id = `${sortable(this.#position)}.${randomUUID().slice(-12)}`;
    const expiresAtMs = jobId === undefined ? atMs + UNREAD_KEPT_MS : undefined;
    return [
      ...(requestKey ? [recordWrite(requestKey, { atMs, jobId, expiresAtMs: atMs + REQUEST_KEPT_MS })] : []),
      recordWrite<Message>(stepKeys.messages(mailbox) + id, { atMs, jobId, expiresAtMs, identity, name, payload }),
      wakeWrite(id, { atMs, mailbox }),
    ].map((write) => ({ ...write, ifVersion: null }));
  }
}

/** Yields the unread messages of a mailbox, oldest first. */
export async function* unreadMessages(store: JobStore, mailbox: string): AsyncGenerator<Message & { entry: Entry }> {
  for await (const { entries } of readPrefix(store, namespace, stepKeys.messages(mailbox), MESSAGES_PER_READ)) {
    for (const entry of entries) yield { ...JSON.parse(entry.value), entry };
  }
}

/** An old message to a key is kept only for the jobs that were enqueued before it. */
export function isOldMessage({ jobId, atMs }: Message, nowMs: number): boolean {
  return jobId === undefined && nowMs - atMs >= UNREAD_KEPT_MS;
}

/** Lists the unread messages that are not old, without their payloads. */
export async function currentMessages(store: JobStore, mailbox: string, nowMs: number): Promise<Message[]> {
  const messages: Message[] = [];
  for await (const message of unreadMessages(store, mailbox)) {
    if (!isOldMessage(message, nowMs)) messages.push({ name: message.name, atMs: message.atMs });
  }
  return messages;
}

function checkRecipient(to: Recipient): void {
  if (typeof to === 'string') checkText('to', to, STEP_LIMITS.keyBytesMax);
  else if (typeof to === 'object' && to !== null && 'key' in to) checkText('to.key', to.key, STEP_LIMITS.keyBytesMax);
  else throw new InvalidArgumentError('to', to, 'a job id or { key }');
}
