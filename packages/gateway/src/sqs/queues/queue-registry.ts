import type { GroupDefaults, LimitSettings, QueueSummary } from '@holdfast/contract';
import { describedValue, LIMITS_NAMESPACE, readPrefix } from '@holdfast/contract/internal';
import { LimitTable, warnOnce } from '@holdfast/core/internal';
import type { GatewayParts } from '../../protocol-server.js';
import type { GatewayQueue } from '../../queues/gateway-queues.js';
import { SqsError } from '../sqs-error.js';
import { isFifoName, maxReceiveCountOf, type QueueAttributes, withDefaults } from './queue-attributes.js';

export const ACCOUNT = '000000000000';
const NAMESPACE = 'holdfast.sqs.queues';
/** Bounds how long a change by another process goes unnoticed if its notification is lost. */
const CACHE_MS = 5000;
const CACHED_MAX = 1000;

/** The entry of a queue that a client has created, changed or deleted. */
interface QueueRecord {
  /** Absent while the queue is deleted. */
  readonly attributes?: QueueAttributes | undefined;
  readonly createdAtMs: number;
  readonly modifiedAtMs: number;
  readonly deletions: number;
}

export interface SqsQueue {
  readonly name: string;
  readonly jobs: GatewayQueue;
  readonly isFifo: boolean;
  /** With the defaults. */
  readonly attributes: QueueAttributes;
  readonly maxReceiveCount: number | undefined;
  readonly record: QueueRecord | undefined;
}

type Settings = Omit<SqsQueue, 'jobs'>;

/** Knows which queues exist, and keeps their attributes. */
export class QueueRegistry {
  readonly #parts: GatewayParts;
  readonly #cache = new Map<string, { readonly settings: Promise<Settings>; readonly untilMs: number }>();
  readonly #subscriptions: readonly (() => void)[];

  constructor(parts: GatewayParts) {
    this.#parts = parts;
    // An application that declares its limits again may have removed the ordering of a FIFO queue.
    this.#subscriptions = [NAMESPACE, LIMITS_NAMESPACE].map((namespace) =>
      parts.store.onEntriesChanged(namespace, () => this.#cache.clear()),
    );
  }

  /** @throws SqsError if the queue does not exist or is not allowed */
  async get(name: string): Promise<SqsQueue> {
    const jobs = this.#parts.queues.get(name);
    if (jobs === undefined) throw noSuchQueue(name);
    const nowMs = this.#parts.clock.monotonicMs();
    let cached = this.#cache.get(name);
    if (cached === undefined || cached.untilMs <= nowMs) {
      if (this.#cache.size === CACHED_MAX) this.#cache.clear();
      cached = { settings: this.#load(name), untilMs: nowMs + CACHE_MS };
      cached.settings.catch(() => this.#cache.delete(name));
      this.#cache.set(name, cached);
    }
    return { jobs, ...(await cached.settings) };
  }

  /** The sorted names of the queues that exist and are allowed. */
  async names(): Promise<string[]> {
    const { store, queues } = this.#parts;
    const summaries = new Map((await store.queues()).map((summary) => [summary.name, summary]));
    const names = new Set(summaries.keys());
    for await (const { entries } of readPrefix(store, NAMESPACE, '')) {
      for (const { key, value } of entries) {
        if (exists(JSON.parse(value), summaries.get(key))) names.add(key);
        else names.delete(key);
      }
    }
    for (const name of queues.configured) names.add(name);
    return [...names].filter((name) => queues.get(name)).sort();
  }

  /** @param change Returns the new attributes, or `undefined` to delete the queue. Called again after a conflict. */
  async update(name: string, change: (stored?: QueueAttributes) => QueueAttributes | undefined): Promise<void> {
    await this.#orderGroups(name);
    for (;;) {
      const { record, version, nowMs } = await this.#read(name);
      const attributes = change(record?.attributes);
      if (attributes !== undefined && attributes === record?.attributes) break;
      const value = JSON.stringify({
        attributes,
        createdAtMs: record?.attributes ? record.createdAtMs : nowMs,
        modifiedAtMs: nowMs,
        deletions: (record?.deletions ?? 0) + (attributes ? 0 : 1),
      } satisfies QueueRecord);
      const writes = [{ namespace: NAMESPACE, key: name, value, ifVersion: version }];
      const { outcome } = await this.#parts.store.commit({ writes, essential: attributes === undefined });
      if (outcome === 'committed') break;
    }
    this.#cache.delete(name);
  }

  /** Completes the attributes that clients have set with the gateway's options and the defaults. */
  attributesOf(name: string, stored: QueueAttributes | undefined): QueueAttributes {
    const timeoutMs = this.#parts.queues.get(name)?.options.visibilityTimeoutMs;
    return withDefaults(name, {
      ...(timeoutMs && { VisibilityTimeout: String(Math.ceil(timeoutMs / 1000)) }),
      ...stored,
    });
  }

  /** Celery sets its timeout only on the queues that it creates, and a listed queue already exists. */
  async warnOfDefaultVisibility(): Promise<void> {
    const { store, queues } = this.#parts;
    for (const name of queues.configured) {
      if (
        queues.get(name)?.options.visibilityTimeoutMs ??
        (await this.#read(name)).record?.attributes?.VisibilityTimeout
      )
        continue;
      const problem = `The SQS queue ${describedValue(name)} has a visibility timeout of 30 seconds, so a task that is held longer runs twice.`;
      warnOnce(store, `visibility of ${name}`, `${problem} Set visibilityTimeoutMs for it in the gateway's queues.`);
    }
  }

  close(): void {
    for (const unsubscribe of this.#subscriptions) unsubscribe();
  }

  async #load(name: string): Promise<Settings> {
    const { store, queues } = this.#parts;
    const { record } = await this.#read(name);
    const isDeclared = record?.attributes !== undefined || queues.configured.includes(name);
    if (!isDeclared && !exists(record, (await store.queues([name]))[0])) throw noSuchQueue(name);
    await this.#orderGroups(name);
    const attributes = this.attributesOf(name, record?.attributes);
    const maxReceiveCount = maxReceiveCountOf(attributes.RedrivePolicy);
    return { name, isFifo: isFifoName(name), attributes, maxReceiveCount, record };
  }

  async #read(name: string): Promise<{ record: QueueRecord | undefined; version: string | null; nowMs: number }> {
    const { entries, nowMs } = await this.#parts.store.entries({ namespace: NAMESPACE, keys: [name] });
    const [entry] = entries;
    return { record: entry && JSON.parse(entry.value), version: entry?.version ?? null, nowMs };
  }

  /** Adds ordering to the declared limits of a FIFO queue, and keeps the rest of them. */
  async #orderGroups(queue: string): Promise<void> {
    if (!isFifoName(queue)) return;
    const apply = (settings: LimitSettings<GroupDefaults>): LimitSettings<GroupDefaults> => {
      const { ordered, concurrency = 1 } = settings.declared ?? {};
      if (ordered) return settings;
      if (ordered === false || concurrency !== 1) {
        const problem = `The application declares unordered groups for the FIFO queue ${describedValue(queue)}.`;
        throw new SqsError('UnsupportedOperation', `${problem} Declare groups: { ordered: true } instead.`);
      }
      return { ...settings, declared: { ...settings.declared, ordered: true, onDead: 'continue' } };
    };
    await new LimitTable(this.#parts.store).update([{ target: { kind: 'groups', queue }, apply }]);
  }
}

/** Stores keep listing a deleted queue, so it exists again only while it has unfinished jobs. */
function exists(record: QueueRecord | undefined, summary: QueueSummary | undefined): boolean {
  if (record === undefined) return summary !== undefined;
  const { scheduled = 0, ready = 0, leased = 0 } = summary?.counts ?? {};
  return record.attributes !== undefined || scheduled + ready + leased > 0;
}

function noSuchQueue(name: string): SqsError {
  const problem = `The queue ${describedValue(name)} does not exist.`;
  return new SqsError('QueueDoesNotExist', `${problem} Create it, or add it to the gateway's queues.`);
}
