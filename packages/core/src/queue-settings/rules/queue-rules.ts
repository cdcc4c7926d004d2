import { InvalidArgumentError, InvalidJobError, type NewJob, type Payload } from '@holdfast/contract';
import { describedValue } from '@holdfast/contract/rules';
import {
  BUILT_IN_CODECS,
  type CodecProfile,
  convertsJson,
  isPlainJson,
  mayBeSame,
  profileOf,
} from '../../codecs/codec-profile.js';
import { defaultCodec } from '../../codecs/default-codec.js';
import type { PayloadCodec } from '../../codecs/payload-codec.js';
import { type AnySchemas, checkPayload, schemaOf } from '../../codecs/schemas.js';
import { readOr } from '../../errors/error-cause.js';
import { type JobDefaults, jobWith } from '../../job-options/job-options.js';
import { completeJob, mergedDefaults } from './job-defaults.js';
import type { PublishedRules } from './published-rules.js';

/** What the workers and registrations of this process set. It takes precedence over what is published. */
export interface DeclaredRules {
  readonly codec?: PayloadCodec | undefined;
  readonly defaults?: JobDefaults | undefined;
  readonly schemas?: AnySchemas | undefined;
  /** A producer's codec. It applies to other writers unless a different one is published. */
  readonly offeredCodec?: PayloadCodec | undefined;
  /** The application's defaults for all queues. Published defaults take precedence. */
  readonly rootDefaults?: JobDefaults | undefined;
}

/** What this process knows of a queue's codec, defaults and schemas at one moment. */
export class QueueRules {
  readonly queue: string;
  /** Absent if no process has declared the queue's codec. */
  readonly profile: CodecProfile | undefined;
  /** Absent if this process does not have the queue's codec. */
  readonly localCodec: PayloadCodec | undefined;
  /** For a `Queue` that was given no codec. It keeps to JSON unless the queue stores something else. */
  readonly followedCodec: PayloadCodec;
  readonly defaults: JobDefaults | undefined;
  readonly ambiguousOptions: readonly string[];
  readonly isRegistered: boolean;
  readonly declared: DeclaredRules;
  readonly #ownCodec: PayloadCodec | undefined;
  readonly #warn: ((message: string) => void) | undefined;

  constructor(
    queue: string,
    declared: DeclaredRules,
    published: PublishedRules = {},
    warn?: (message: string) => void,
  ) {
    const { offeredCodec: offered, rootDefaults } = declared;
    const isOfferValid = offered && (published.codec === undefined || mayBeSame(published.codec, profileOf(offered)));
    const codec = declared.codec ?? (isOfferValid ? offered : undefined);
    const profile = codec ? profileOf(codec) : published.codec;
    this.queue = queue;
    this.profile = profile;
    this.localCodec = codec ?? (profile && BUILT_IN_CODECS[profile.format]);
    this.followedCodec = profile && convertsJson(profile) ? (this.localCodec ?? this.#substitute()) : defaultCodec;
    this.defaults =
      declared.defaults ?? (rootDefaults ? mergedDefaults(rootDefaults, published.defaults) : published.defaults);
    this.ambiguousOptions = published.ambiguousOptions ?? [];
    this.isRegistered = published.isRegistered ?? false;
    this.declared = declared;
    this.#ownCodec = codec;
    this.#warn = warn;
  }

  /**
   * If only another process has the queue's codec, the result throws an InvalidArgumentError where JSON will not do.
   * @param assumed Used unless the queue is known to have another codec.
   */
  codec(assumed: PayloadCodec = defaultCodec): PayloadCodec {
    const { profile, localCodec } = this;
    if (this.#ownCodec !== undefined) return this.#ownCodec;
    if (profile === undefined || mayBeSame(profile, profileOf(assumed))) return assumed;
    return localCodec ?? { ...this.#substitute(), ...(convertsJson(profile) && { decode: () => this.#lackCodec() }) };
  }

  /**
   * Converts a job from outside the application.
   * @param keptExpiryMs What is left of the expiry that limited the retries of an exported job.
   * @throws the errors of `storedPayload`
   */
  async apply(job: NewJob, wasStored = false, keptExpiryMs?: number): Promise<NewJob> {
    const { queue, name } = job;
    const payload = await this.storedPayload(name, job.payload, wasStored);
    return completeJob(jobWith({ queue, name, payload }, job), payload, this, { wasStored, keptExpiryMs });
  }

  /**
   * Validates a payload from outside the application. Plain JSON is encoded, and anything else is stored unchanged.
   * @param wasStored Whether it derives from a stored payload, as in an export or a clone.
   * @throws InvalidPayloadError, InvalidJobError, or the error of `codec`
   */
  async storedPayload(name: string, given: Payload, wasStored = false): Promise<Payload> {
    const payload = this.#encoded(given, wasStored);
    if (schemaOf(this.declared.schemas, name) === undefined) return payload;
    await this.checkSchema(name, this.#decode(this.localCodec ?? defaultCodec, payload));
    return payload;
  }

  /** @throws InvalidPayloadError */
  async checkSchema(name: string, value: unknown, path = 'payload'): Promise<void> {
    const schema = schemaOf(this.declared.schemas, name);
    if (schema !== undefined) await checkPayload(schema, name, value, path);
  }

  /** Any payload passes unless this process declares the codec. @throws InvalidJobError */
  checkReadable(payload: Payload): void {
    if (this.#ownCodec !== undefined) this.#decode(this.#ownCodec, payload);
  }

  #encoded(given: Payload, wasStored: boolean): Payload {
    const { profile, localCodec: codec } = this;
    // Gateway clients may exchange any text through a queue that has the default codec.
    if (profile === undefined || profile.format === 'json' || profile.format === 'raw') return given;
    const isPlain = isPlainJson(profile, given, wasStored);
    if (codec === undefined) return isPlain || profile.format === 'unknown' ? this.#unencoded(given) : given;
    if (!isPlain && decodes(codec, given)) return given;
    const payload = codec.encode(this.#decode(defaultCodec, given), 'payload');
    this.#decode(codec, payload);
    return payload;
  }

  /** Stands in for a custom codec that only another process has. */
  #substitute(): PayloadCodec {
    return { encode: (value, path) => this.#unencoded(defaultCodec.encode(value, path)), decode: defaultCodec.decode };
  }

  #unencoded(json: Payload): Payload {
    const { format, readsJson } = this.profile!;
    if (!readsJson && format !== 'unknown') this.#lackCodec();
    const advice = readsJson ? '' : ' If the codec cannot read them, give it an id, and they will be rejected.';
    this.#warn?.(`${this.#problem} Payloads from this process are stored without it.${advice}`);
    return json;
  }

  #lackCodec(): never {
    const advice = 'Use an application that gives the queue its codec, or defaultCodec if the codec was removed.';
    throw new InvalidArgumentError('payload', `${this.#problem} ${advice}`);
  }

  get #problem(): string {
    const id = this.profile?.id;
    const codec = id === undefined ? 'a custom codec' : `the custom codec ${describedValue(id)}`;
    return `The queue ${describedValue(this.queue)} has ${codec}, which this process does not have.`;
  }

  #decode(codec: PayloadCodec, payload: Payload): unknown {
    try {
      return codec.decode(payload);
    } catch {
      const problem = `cannot be decoded by the codec of the queue ${JSON.stringify(this.queue)}`;
      throw new InvalidJobError(0, 'payload', problem);
    }
  }
}

export function decodes(codec: PayloadCodec, payload: Payload): boolean {
  return readOr(false, () => {
    codec.decode(payload);
    return true;
  });
}
