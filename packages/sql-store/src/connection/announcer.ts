import type { LeaseKey } from '../rows/lease-rows.js';
import { PollLoop } from './poll-loop.js';

/*
 * A message is `sender:subject`, and all releases read it. The subject is a list of cancelled leases, a list of queue
 * ids, or empty for all queues and entries. A message about entries may append `:` and their namespaces as JSON.
 */

/** PostgreSQL limits a message to 8,000 bytes. */
const SUBJECT_BYTES_MAX = 7900;
const CANCELLED = 'cancelled ';
const CANCELLED_MAX = 200;
/** Stands for entries in a list of queue ids. No queue has this id. */
const ENTRIES = 0;
/** The pauses between messages. Every process reacts to changed entries, whereas only idle workers react to jobs. */
const QUEUES_PAUSE_MS = 5;
const ENTRIES_PAUSE_MS = 100;

export interface AnnouncerListeners {
  /** Called when another process made jobs ready. `undefined` means any queue. */
  readonly heard: (queueIds: readonly number[] | undefined) => void;
  /** Called when another process may have committed entries. `undefined` means any namespace. */
  readonly entriesChanged?: (namespaces: readonly string[] | undefined) => void;
  /** Called when an operator action in another process ended leases. */
  readonly cancelled: (leases: readonly LeaseKey[]) => void;
}

/** `undefined` while there is no connection. Never rejects. */
type Sending = Promise<unknown> | undefined;

/** Sends the first item at once, and collects the following ones until a pause is over. */
class Outbox<Item> {
  readonly loop: PollLoop;
  readonly #items = new Set<Item>();
  readonly #send: (items: Item[]) => Sending;

  constructor(pauseMs: number, send: (items: Item[]) => Sending) {
    this.#send = send;
    this.loop = new PollLoop({ round: () => this.flush(), pauseMs: () => pauseMs });
  }

  add(items: Iterable<Item>): void {
    for (const item of items) this.#items.add(item);
    if (this.#items.size > 0) this.loop.wake();
  }

  async flush(): Promise<undefined> {
    const sending = this.#items.size > 0 ? this.#send([...this.#items]) : undefined;
    if (sending !== undefined) this.#items.clear();
    await sending;
  }
}

/** Writes the messages of this process to the others, and reads theirs. */
export class Announcer {
  readonly #processId: number;
  readonly #listeners: AnnouncerListeners;
  readonly #send: (subject: string) => Sending;
  readonly #queues = new Outbox<number>(QUEUES_PAUSE_MS, (ids) => this.#send(fitting(ids.join(',')) ?? ''));
  readonly #entries = new Outbox<string>(ENTRIES_PAUSE_MS, (namespaces) =>
    this.#send(fitting(`${ENTRIES}:${JSON.stringify(namespaces)}`) ?? `${ENTRIES}`),
  );
  #isDelegated = false;

  constructor(processId: number, listeners: AnnouncerListeners, broadcast: (message: string) => Sending) {
    this.#processId = processId;
    this.#listeners = listeners;
    this.#send = (subject) => broadcast(`${processId}:${subject}`);
  }

  /** Announces that these queues may have ready jobs. */
  queues(queueIds: Iterable<number>): void {
    this.#queues.add(queueIds);
  }

  /**
   * Offers `send` the message about a queue, if it could go out at once. It declines by returning `undefined`. Other
   * messages do not wait for it, because it may follow a slow statement.
   */
  delegate<Result>(
    queueId: number,
    send: (message: string, ended: (isSent: boolean) => void) => Result | undefined,
  ): Result | undefined {
    if (this.#isDelegated || this.#queues.loop.isRunning) return undefined;
    const result = send(`${this.#processId}:${queueId}`, (isSent) => {
      this.#isDelegated = false;
      if (!isSent) this.queues([queueId]);
    });
    this.#isDelegated = result !== undefined;
    // An empty round starts the pause.
    if (this.#isDelegated) this.#queues.loop.wake();
    return result;
  }

  /** Announces that these namespaces have changed. */
  entries(namespaces: Iterable<string>): void {
    this.#entries.add(namespaces);
  }

  /** Announces cancelled leases, so that their workers can abort the jobs. */
  cancelled(leases: readonly LeaseKey[]): void {
    for (let from = 0; from < leases.length; from += CANCELLED_MAX) {
      const names = leases.slice(from, from + CANCELLED_MAX).map(({ number, token }) => `${number}.${token}`);
      void this.#send(`${CANCELLED}${names.join(',')}`);
    }
  }

  /** Ignores the messages of this process, which has already handled them. */
  receive(message: string): void {
    const [sender, subject = '', ...rest] = message.split(':');
    if (Number(sender) === this.#processId) return;
    if (subject.startsWith(CANCELLED)) {
      const leases = subject.slice(CANCELLED.length).split(',');
      this.#listeners.cancelled(
        leases.map((name) => ({ number: Number(name.split('.')[0]), token: Number(name.split('.')[1]) })),
      );
    } else this.#hear(subject === '' ? undefined : subject.split(',').map(Number), rest.join(':'));
  }

  /** Call this after a reconnect. It checks everything, because messages may have been missed. */
  resume(): void {
    this.#hear(undefined, '');
    this.#queues.loop.wake();
    this.#entries.loop.wake();
  }

  /** Sends what is left. */
  async close(): Promise<void> {
    this.stop();
    await Promise.all([this.#queues.flush(), this.#entries.flush()]);
  }

  stop(): void {
    this.#queues.loop.stop();
    this.#entries.loop.stop();
  }

  #hear(ids: readonly number[] | undefined, namespacesJson: string): void {
    const queueIds = ids?.filter((id) => id !== ENTRIES && Number.isSafeInteger(id));
    if (queueIds?.length !== 0) this.#listeners.heard(queueIds);
    if (ids?.includes(ENTRIES) ?? true) this.#listeners.entriesChanged?.(namespacesOf(namespacesJson));
  }
}

function fitting(subject: string): string | undefined {
  return Buffer.byteLength(subject) <= SUBJECT_BYTES_MAX ? subject : undefined;
}

/** Any client of the database can send to the channel, so a message may be malformed. */
function namespacesOf(json: string): string[] | undefined {
  try {
    return (JSON.parse(json) as unknown[]).map(String);
  } catch {
    return undefined;
  }
}
