import assert from 'node:assert/strict';
import type { EntryWrite, JobStep } from '@holdfast/contract';
import type { Cluster } from '../cluster.js';
import type { ModelJob } from '../model.js';
import type { Process } from '../process.js';
import { DAY_MS } from '../scenario.js';

export const MESSAGE_NAMES = ['yes', 'no'];
const LABEL = /message-\d+/g;

export type Mailbox = ModelJob | NonNullable<JobStep['mailbox']>;

interface Message {
  readonly label: string;
  readonly to: Mailbox;
  /** A message to a job is not meant for its replacement. */
  readonly recipient: string;
  readonly name: string;
  readonly sentAtMs: number;
  readonly receivers: Set<object>;
  /** A frozen sender can repeat a request after it has been forgotten. */
  copies: number;
}

/** Follows every message from `send` to the commit that deletes it. None is stored twice, lost or received twice. */
export class StepMessages {
  readonly #cluster: Cluster;
  readonly #sent = new Map<string, Message>();
  /** By entry key. */
  readonly #unread = new Map<string, Message>();

  constructor(cluster: Cluster) {
    this.#cluster = cluster;
  }

  /** All senders make the same request. */
  send(senders: readonly Process[], to: Mailbox, name: string): void {
    const { scenario, clock } = this.#cluster;
    const label = scenario.label('message');
    const recipient = labelOf(to);
    const message: Message = { label, to, recipient, name, sentAtMs: clock.now(), receivers: new Set(), copies: 0 };
    this.#sent.set(label, message);
    for (const sender of senders) {
      this.#cluster.log(`${sender.name} sends ${label} (${name}) to ${recipient}`);
      sender.spawn(async () => {
        const result = await sender.queue(to.queue).send('id' in to ? to.id : to, name, label, { requestId: label });
        const isRejected = 'id' in to && (result === 'ended' || result === 'missing');
        assert(isRejected || message.copies > 0, `The result for ${label} is ${result}, but it was never stored.`);
      });
    }
  }

  /** A message that is older than a week is only for the jobs that existed when it was sent. */
  unread(job: ModelJob, names: readonly string[], mailbox: Mailbox = job): string[] {
    return [...this.#unread.values()]
      .filter(({ recipient, name }) => recipient === labelOf(mailbox) && names.includes(name))
      .filter((message) => job.storedAtMs <= message.sentAtMs || !this.#hasExpired(message, 7 * DAY_MS))
      .map(({ label }) => label);
  }

  onCommit(writes: readonly EntryWrite[]): void {
    for (const { key, value } of writes.filter(({ key }) => /^m\/\w+\/m/.test(key))) {
      const unread = this.#unread.get(key);
      if (value === null && unread !== undefined) {
        const isRecorded = writes.some((write) => write.value?.match(LABEL)?.includes(unread.label));
        const keptMs = 'id' in unread.to ? Number.POSITIVE_INFINITY : 7 * DAY_MS;
        // An erasure deletes the messages of a job that has been replaced.
        const isReplaced = unread.recipient !== labelOf(unread.to);
        assert(isRecorded || isReplaced || this.#hasExpired(unread, keptMs), `${unread.label} was deleted unread.`);
        this.#unread.delete(key);
      } else if (typeof value === 'string' && unread === undefined) {
        const message = this.#sent.get(value.match(LABEL)![0])!;
        assert(++message.copies === 1 || this.#hasExpired(message, DAY_MS), `${message.label} was stored again.`);
        this.#unread.set(key, message);
      }
    }
  }

  onReceived(label: string, step: object): void {
    const { receivers, copies } = this.#sent.get(label)!;
    assert(receivers.add(step).size <= copies, `${label} was received by ${receivers.size} steps.`);
  }

  #hasExpired({ to, sentAtMs }: Message, keptMs: number): boolean {
    return ('id' in to && to.deletedBy !== undefined) || sentAtMs + keptMs <= this.#cluster.clock.now();
  }
}

function labelOf(mailbox: Mailbox): string {
  return 'id' in mailbox ? `${mailbox.label} (${mailbox.id})` : `${mailbox.queue}/${mailbox.key}`;
}
