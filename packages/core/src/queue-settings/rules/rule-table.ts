/** Keeps the rules that this process declares, and the published ones that it has read last. */

import { AsyncResource } from 'node:async_hooks';
import type { Clock, JobStore } from '@holdfast/contract';
import {
  describedValue,
  heldCallsOf,
  perStore,
  QUEUE_RULES_NAMESPACE,
  STORE_LIMITS,
  textProblem,
} from '@holdfast/contract/internal';
import { type CodecProfile, convertsJson, mayBeSame, profileOf } from '../../codecs/codec-profile.js';
import type { PayloadCodec } from '../../codecs/payload-codec.js';
import { endsWithin } from '../../runtime/delays.js';
import { LruMap } from '../../runtime/lru-map.js';
import { warnOnce } from '../../runtime/warn-once.js';
import { type PublishedRules, type RuleChange, rulesAtOpening, syncPublished } from './published-rules.js';
import { type DeclaredRules, QueueRules } from './queue-rules.js';

export type RuleReader = (queue: string) => Promise<QueueRules>;

/** An application can create queues without limit, and never closes them. */
const QUEUES_MAX = 10_000;
const CACHE_MS = 1000;
const REFRESH_MS = 10_000;
/** The wait for the rules must end, because the callers' own transactions may be holding all connections. */
const WAIT_MS = 2000;
const NONE_DECLARED: DeclaredRules = {};

/** What all `Queue` objects of one queue and store share. */
interface KnownRules {
  /** Absent until the first read. */
  published?: PublishedRules;
  /** Derived on demand, and dropped when a part changes. */
  rules?: QueueRules | undefined;
  hasOffered?: boolean;
  isSyncing?: boolean;
  syncedAtMs?: number;
  /** The writes that wait for the rules, in the order of their calls. */
  held?: (() => void)[] | undefined;
}

const declaredOn = perStore(() => new LruMap<string, DeclaredRules>(QUEUES_MAX));
const knownOn = perStore(() => new LruMap<string, KnownRules>(QUEUES_MAX));

/** Adds to the rules of a queue in this process. A part that is `undefined` stays as it is. */
export function declareRules(store: object, queue: string, rules: DeclaredRules): void {
  const parts = Object.entries(rules).filter(([, part]) => part !== undefined);
  declaredOn(store).set(queue, { ...declaredRules(store, queue), ...Object.fromEntries(parts) }, 1);
  knownRules(store, queue).rules = undefined;
}

/** Whether this process has declared the queue, as registering it or starting its worker does. */
export function isDeclared(store: object, queue: string): boolean {
  return declaredOn(store).get(queue) !== undefined;
}

export function declaredRules(store: object, queue: string): DeclaredRules {
  return declaredOn(store).get(queue) ?? NONE_DECLARED;
}

/** Reads the published rules, changes them if asked to, and passes them on to this process's `Queue` objects. */
export async function syncRules(store: JobStore, queues: readonly string[], change?: RuleChange): Promise<void> {
  for (const [queue, published] of await syncPublished(store, queues, change)) {
    Object.assign(knownRules(store, queue), { published, rules: undefined });
  }
}

/** Publishes the rules of a worker, which replace any others unless it `lacksPublishedCodec`. */
export function publishRules(store: JobStore, queue: string, rules: DeclaredRules): Promise<void> {
  const { codec, defaults } = rules;
  return syncRules(store, [queue], (stored) => {
    const lacksCodec = lacksPublishedCodec(rules, stored);
    if (lacksCodec) {
      const problem = `The queue ${describedValue(queue)} has a custom codec, but this worker was given none.`;
      warnOnce(store, 'codec', `${problem} Give it that codec, or defaultCodec if the codec was removed.`);
    }
    return {
      ...(codec && !lacksCodec && { codec: profileOf(codec), isProducerCodec: false }),
      ...(defaults && { defaults, isProducerDefaults: false }),
    };
  });
}

/** A forgotten option must not remove a codec, or every process could then write plain text to an encrypted queue. */
export function lacksPublishedCodec({ isCodecOmitted }: DeclaredRules, { codec }: PublishedRules): boolean {
  return isCodecOmitted === true && codec?.format === 'custom' && !codec.allowPlainJson;
}

export async function readRules(store: JobStore, queue: string): Promise<QueueRules> {
  // An invalid name is reported when its job is validated.
  const isValid = typeof queue === 'string' && queue !== '' && !textProblem(queue, STORE_LIMITS.queueNameBytesMax);
  const { codec, isProcessed } = declaredRules(store, queue);
  if (isValid && !(codec && isProcessed)) await syncRules(store, [queue]);
  return rulesOf(store, queue, knownOn(store).get(queue)?.published);
}

/** For an operation on many jobs. Reads the rules of each queue once, and again if this process declares new ones. */
export function ruleReader(store: JobStore): RuleReader {
  const known = new Map<string, { readonly declared: DeclaredRules; readonly rules: Promise<QueueRules> }>();
  return (queue) => {
    const declared = declaredRules(store, queue);
    if (known.get(queue)?.declared !== declared) known.set(queue, { declared, rules: readRules(store, queue) });
    return known.get(queue)!.rules;
  };
}

/** For a server, until the signal aborts. The cache also expires, because a notification of a change can be lost. */
export function cachedRules(store: JobStore, clock: Clock, signal: AbortSignal): RuleReader {
  let cache: { readonly read: RuleReader; readonly atMs: number } | undefined;
  const unsubscribe = store.onEntriesChanged(QUEUE_RULES_NAMESPACE, () => {
    cache = undefined;
  });
  signal.addEventListener('abort', unsubscribe);
  return (queue) => {
    const atMs = clock.monotonicMs();
    if (cache === undefined || atMs - cache.atMs > CACHE_MS) cache = { read: ruleReader(store), atMs };
    return cache.read(queue);
  };
}

/**
 * Gives a `Queue` its rules without a round trip for each call. The first write of a process waits until they are read
 * and its codec is published. Later writes refresh them in the background.
 */
export class RuleFollower {
  readonly #store: JobStore;
  readonly #queue: string;
  readonly #codec: PayloadCodec | undefined;
  readonly #clock: Clock;
  readonly #known: KnownRules;

  constructor(store: JobStore, queue: string, codec: PayloadCodec | undefined, clock: Clock) {
    this.#store = store;
    this.#queue = queue;
    this.#codec = codec;
    this.#clock = clock;
    this.#known = knownRules(store, queue);
    if (codec && codec !== declaredRules(store, queue).offeredCodec)
      declareRules(store, queue, { offeredCodec: codec });
  }

  get current(): QueueRules {
    this.#known.rules ??= rulesOf(this.#store, this.#queue, this.#known.published);
    return this.#known.rules;
  }

  /** Whether a call can go ahead with `current`. If not, pass it to `hold`. Starts a read when one is due. */
  prepare(): boolean {
    const known = this.#known;
    if (known.isSyncing) return known.held === undefined;
    const { published, hasOffered } = known;
    const isReady = published !== undefined && (!this.#codec || hasOffered || published.codec !== undefined);
    const nowMs = this.#clock.monotonicMs();
    known.syncedAtMs ??= nowMs;
    if (isReady && nowMs - known.syncedAtMs < REFRESH_MS) return true;
    Object.assign(known, { isSyncing: true, syncedAtMs: nowMs });
    void this.#sync(!isReady);
    return isReady;
  }

  hold<Result>(call: () => Result | Promise<Result>): Promise<Result> {
    // Interceptors and tracing read the caller's async context.
    const bound = AsyncResource.bind(call);
    return new Promise((resolve, reject) =>
      this.#known.held!.push(() => {
        try {
          Promise.resolve(bound()).then(resolve, reject);
        } catch (error) {
          reject(error);
        }
      }),
    );
  }

  whenReady<Result>(call: () => Result | Promise<Result>): Result | Promise<Result> {
    return this.prepare() ? call() : this.hold(call);
  }

  async #sync(holdsCalls: boolean): Promise<void> {
    const known = this.#known;
    // The calls themselves report an unavailable store.
    const reading = this.#readAndOffer().catch(() => {});
    if (holdsCalls) {
      const release = (): void => {
        const { held = [] } = known;
        known.held = undefined;
        heldCallsOf(this.#store).delete(release);
        for (const call of held) call();
      };
      known.held = [];
      heldCallsOf(this.#store).add(release);
      await endsWithin(this.#clock, WAIT_MS, reading);
      release();
    }
    await reading;
    known.isSyncing = false;
  }

  /** The codec of a `Queue` never replaces a published one, which other processes may depend on. */
  async #readAndOffer(): Promise<void> {
    const all = await syncPublished(this.#store, [this.#queue], (stored) => {
      const { codec, offeredCodec } = declaredRules(this.#store, this.#queue);
      const offered = codec ?? this.#codec ?? offeredCodec;
      const profile = stored.codec === undefined && offered && profileOf(offered);
      return profile && convertsJson(profile)
        ? { codec: profile, isProducerCodec: stored.isProducerCodec ?? true }
        : {};
    });
    Object.assign(this.#known, { published: all.get(this.#queue), rules: undefined });
    if (this.#codec === undefined) return;
    this.#known.hasOffered = true;
    // Not an error, because a deployment may change the codec of the producers first.
    if (mayRead(this.#known.published?.codec, profileOf(this.#codec))) return;
    const problem = `This process gives the queue ${describedValue(this.#queue)} a codec other than the published one.`;
    warnOnce(
      this.#store,
      'codec',
      `${problem} Use the codec of its workers, because jobs that they cannot decode die.`,
    );
  }
}

function mayRead(reader: CodecProfile | undefined, writer: CodecProfile): boolean {
  if (reader === undefined || reader.format === 'raw' || writer.format === 'raw') return true;
  return mayBeSame(reader, writer) || (writer.format === 'json' && reader.allowPlainJson === true);
}

function knownRules(store: object, queue: string): KnownRules {
  const known = knownOn(store).get(queue) ?? {};
  knownOn(store).set(queue, known, 1);
  return known;
}

function rulesOf(store: object, queue: string, published: PublishedRules | undefined): QueueRules {
  const warn = (message: string): void => warnOnce(store, 'codec', message);
  return new QueueRules(queue, declaredRules(store, queue), published ?? rulesAtOpening(store, queue), warn);
}
