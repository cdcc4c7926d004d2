import { InvalidArgumentError, InvalidJobError, type NewJob, type Payload } from '@holdfast/contract';
import { describedValue } from '@holdfast/contract/internal';
import { BUILT_IN_CODECS, type CodecProfile, convertsJson, mayBeSame, profileOf } from '../../codecs/codec-profile.js';
import { defaultCodec } from '../../codecs/default-codec.js';
import { isJson, mayHaveEncoded, readsDifferently } from '../../codecs/payload-checks.js';
import type { PayloadCodec } from '../../codecs/payload-codec.js';
import { type AnySchemas, checkPayload, schemaOf } from '../../codecs/schemas.js';
import type { JobDefaults } from '../../job-options/job-options.js';
import { completeJob, followedDefaults, mergedDefaults } from './job-defaults.js';
import type { PublishedRules } from './published-rules.js';

const USE_CODEC = 'Use an application that gives the queue its codec, or defaultCodec if the codec was removed.';

/** What the workers and registrations of this process set. It takes precedence over what is published. */
export interface DeclaredRules {
  readonly codec?: PayloadCodec | undefined;
  /** Set if `codec` is the default one only because a worker was given none. */
  readonly isCodecOmitted?: boolean;
  readonly defaults?: JobDefaults | undefined;
  readonly schemas?: AnySchemas | undefined;
  /** A producer's codec. It applies to other writers unless a different one is published. */
  readonly offeredCodec?: PayloadCodec | undefined;
  /** The application's defaults for all queues, if the queue has none of its own. */
  readonly rootDefaults?: JobDefaults | undefined;
  /** Set if the application has the queue's processor. It then ignores the published defaults. */
  readonly isProcessed?: boolean;
}

/** What the route of a payload says about its form. It matters only for JSON, because anything else is encoded. */
export type PayloadForm =
  /** Plain JSON. */
  | 'plain'
  /** Encoded by the queue's codec. */
  | 'encoded'
  /** As a queue has stored it, which may have had no codec. */
  | 'stored'
  /** Written by someone who was shown the encoded form, and may have kept to it. */
  | 'edited'
  /** From a gateway's client, which sends plain JSON, but may also implement the queue's custom codec. */
  | 'message';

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
    const own = declared.defaults ?? (rootDefaults && mergedDefaults(rootDefaults));
    this.defaults = declared.isProcessed
      ? own
      : followedDefaults(own, published.defaults, published.isProducerDefaults);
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
    if (profile === undefined) return assumed;
    const own = profileOf(assumed);
    const isUnproven = profile.format === 'custom' && (own.id === undefined || profile.id === undefined);
    if (mayBeSame(profile, own)) return isUnproven ? this.#unproven(assumed) : assumed;
    return localCodec ?? { ...this.#substitute(), ...(convertsJson(profile) && { decode: () => this.#lackCodec() }) };
  }

  /**
   * Converts a job from outside the application.
   * @throws the errors of `storedPayload`
   */
  async apply(job: NewJob, form: PayloadForm = 'plain'): Promise<NewJob> {
    const isRich = this.profile?.format === 'rich' && job.meta?.codec === 'rich';
    const payload = await this.storedPayload(job.name, job.payload, isRich && form === 'plain' ? 'stored' : form);
    return completeJob(job, payload, this, {});
  }

  /**
   * Validates a payload from outside the application. Plain JSON is encoded, and anything else is stored unchanged.
   * @throws InvalidPayloadError, InvalidJobError, or the error of `codec`
   */
  async storedPayload(name: string, given: Payload, form: PayloadForm = 'message'): Promise<Payload> {
    const payload = this.#encoded(given, form);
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

  #encoded(given: Payload, form: PayloadForm): Payload {
    const { profile, localCodec: codec } = this;
    // Gateway clients may exchange any text through a queue that has the default codec.
    if (profile === undefined || !convertsJson(profile)) return given;
    const mayBePlain = form !== 'encoded' && isJson(given);
    if (codec === undefined) return mayBePlain ? this.#unencoded(given, form) : given;
    const isPlain = mayBePlain && !this.#isEncoded(codec, given, form);
    const payload = isPlain ? codec.encode(defaultCodec.decode(given), 'payload') : given;
    this.#decode(codec, payload);
    return payload;
  }

  /** @throws InvalidJobError if the JSON has two meanings, and its route allows both */
  #isEncoded(codec: PayloadCodec, json: Payload, form: PayloadForm): boolean {
    const { format, allowPlainJson } = this.profile!;
    if (form === 'plain' || (form === 'message' && format === 'rich')) return false;
    // A codec that reads both forms is right about either.
    if (form === 'stored' || allowPlainJson) return mayHaveEncoded(codec, json);
    if (!readsDifferently(codec, json)) return false;
    const problem = `has one value as plain JSON and another for the codec of the queue ${describedValue(this.queue)}`;
    throw new InvalidJobError(0, 'payload', `${problem}. Write the value itself as plain JSON, or enqueue a new job`);
  }

  /** A custom codec that may be the queue's own. If it is not, only JSON could be misread without an error. */
  #unproven(assumed: PayloadCodec): PayloadCodec {
    const advice = 'Give the queue its codec in this process, or give the codec an id in every process.';
    return {
      encode: (value, path) => {
        const payload = assumed.encode(value, path);
        return isJson(payload) ? this.#lackCodec(advice) : payload;
      },
      decode: (payload) =>
        isJson(payload) && !readsDifferently(assumed, payload) ? this.#lackCodec(advice) : assumed.decode(payload),
    };
  }

  /** Stands in for a custom codec that only another process has. */
  #substitute(): PayloadCodec {
    return { encode: (value, path) => this.#unencoded(defaultCodec.encode(value, path)), decode: defaultCodec.decode };
  }

  #unencoded(json: Payload, form?: PayloadForm): Payload {
    const hint =
      form === 'stored'
        ? 'If the codec wrote an imported payload, add "encoded": true to its line.'
        : 'If the codec reads plain JSON and hides nothing, give it allowPlainJson: true.';
    if (!this.profile!.allowPlainJson) this.#lackCodec(`${USE_CODEC} ${hint}`);
    this.#warn?.(`${this.#problem} Payloads from this process are stored without it.`);
    return json;
  }

  #lackCodec(advice = USE_CODEC): never {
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
