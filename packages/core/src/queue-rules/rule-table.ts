/** Keeps the rules that this process declares, and shares them with other processes as far as they are data. */

import { InvalidArgumentError, type JobStore, type PlanRequest } from '@holdfast/contract';
import { QUEUE_RULES_NAMESPACE as namespace, perStore } from '@holdfast/contract/internal';
import { describedValue, STORE_LIMITS, supportsEntries, textProblem } from '@holdfast/contract/rules';
import { type CodecFormat, formatOf, needsEncoding } from '../codecs/codec-format.js';
import type { PayloadCodec } from '../codecs/payload-codec.js';
import type { JobDefaults } from '../options/job-options.js';
import { LruMap } from '../runtime/lru-map.js';
import { type DeclaredRules, QueueRules } from './queue-rules.js';

type Store = Partial<Pick<JobStore, 'capabilities' | 'entries' | 'commit' | 'plan' | 'job'>>;
export type RuleReader = (queue: string) => Promise<QueueRules>;

interface PublishedRules {
  readonly format?: CodecFormat | undefined;
  readonly defaults?: JobDefaults | undefined;
}

/** An application can create queues without limit, and never closes them. */
const QUEUES_MAX = 10_000;

const declaredOn = perStore(() => new LruMap<string, DeclaredRules>(QUEUES_MAX));
const offeredOn = perStore(() => new LruMap<string, Promise<boolean>>(QUEUES_MAX));

/** Adds to the rules of a queue in this process. */
export function declareRules(store: object, queue: string, rules: DeclaredRules): void {
  const declared = declaredOn(store);
  declared.set(queue, { ...declared.get(queue), ...rules }, 1);
}

/**
 * Publishes the codec of a producer, unless the queue has published rules, such as a worker's. The producers of a queue
 * share one write.
 * @returns false if the write failed, in which case the next call repeats it
 */
export function offerCodec(store: Store, queue: string, codec: PayloadCodec): Promise<boolean> {
  const offers = offeredOn(store);
  const offer =
    offers.get(queue) ??
    publishFormatIfAbsent(store, queue, codec).then(
      () => true,
      () => {
        offers.delete(queue);
        return false;
      },
    );
  offers.set(queue, offer, 1);
  return offer;
}

async function publishFormatIfAbsent(store: Store, queue: string, codec: PayloadCodec): Promise<void> {
  if (!supportsEntries(store) || store.capabilities?.readOnly) return;
  const format = formatOf(codec);
  // Only these formats require other writers to encode their payloads.
  if (format !== 'rich' && !format.startsWith('custom:')) return;
  await store.commit({ writes: [{ namespace, key: queue, value: JSON.stringify({ format }), ifVersion: null }] });
}

/** A part that is omitted stays as it is stored. Writes only if something has changed. */
export async function publishRules(store: Store, queue: string, { codec, defaults }: DeclaredRules): Promise<void> {
  if (!supportsEntries(store) || store.capabilities?.readOnly || (codec ?? defaults) === undefined) return;
  for (;;) {
    const [entry] = (await store.entries({ namespace, keys: [queue] })).entries;
    const stored: PublishedRules = JSON.parse(entry?.value ?? '{}');
    const value = JSON.stringify({
      format: codec ? formatOf(codec) : stored.format,
      defaults: defaults ?? stored.defaults,
    });
    if (value === entry?.value) return;
    const writes = [{ namespace, key: queue, value, ifVersion: entry?.version ?? null }];
    if ((await store.commit({ writes })).outcome === 'committed') return;
  }
}

/** What this process declares takes precedence over what is published. */
export async function readRules(
  store: Store,
  queue: string,
  declared = declaredOn(store).get(queue) ?? {},
): Promise<QueueRules> {
  // An invalid name is reported when its job is validated.
  const isValid = typeof queue === 'string' && queue !== '' && !textProblem(queue, STORE_LIMITS.queueNameBytesMax);
  if (!isValid || (declared.codec && declared.defaults)) return new QueueRules(queue, declared);
  const [entry] = (await store.entries?.({ namespace, keys: [queue] }))?.entries ?? [];
  const { format, defaults }: PublishedRules = JSON.parse(entry?.value ?? '{}');
  return new QueueRules(queue, { ...declared, defaults: declared.defaults ?? defaults }, format);
}

/** Reads the rules of each queue once, for one operation on many jobs. */
export function ruleReader(store: Store): RuleReader {
  const known = new Map<string, Promise<QueueRules>>();
  return (queue) => {
    if (!known.has(queue)) known.set(queue, readRules(store, queue));
    return known.get(queue)!;
  };
}

/** A transfer does not convert payloads. @throws InvalidArgumentError if the target queue could not read them */
export async function checkTransfer(store: Store, jobs: PlanRequest, target: string): Promise<void> {
  const { format } = await readRules(store, target);
  if (format === undefined || format === 'raw' || format === 'unknown') return;
  const { queues = [], samples = [] } = (await store.plan?.(jobs)) ?? {};
  const examples = await Promise.all(samples.map((id) => store.job?.(id)));
  for (const { queue } of queues) {
    const isPlain = examples.some((job) => job?.queue === queue && needsEncoding(format, job.payload, true));
    const source: CodecFormat = (await readRules(store, queue)).format ?? (isPlain ? 'json' : format);
    if (source === format || source === 'unknown') continue;
    const problem = `The queues ${describedValue(queue)} and ${describedValue(target)} have different codecs, so jobs cannot move between them.`;
    throw new InvalidArgumentError('queue', `${problem} Enqueue new jobs instead.`);
  }
}
