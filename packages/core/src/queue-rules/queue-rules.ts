import { InvalidArgumentError, InvalidJobError, type NewJob, type Payload } from '@holdfast/contract';
import { describedValue } from '@holdfast/contract/rules';
import { BUILT_IN_CODECS, type CodecFormat, formatOf, needsEncoding } from '../codecs/codec-format.js';
import { defaultCodec } from '../codecs/default-codec.js';
import type { PayloadCodec } from '../codecs/payload-codec.js';
import { type AnySchemas, checkPayload, schemaOf } from '../codecs/schemas.js';
import { type JobDefaults, jobWith } from '../options/job-options.js';

export interface DeclaredRules {
  readonly codec?: PayloadCodec | undefined;
  readonly defaults?: JobDefaults | undefined;
  readonly schemas?: AnySchemas | undefined;
}

/** What this process knows of a queue's codec, defaults and schemas. Every writer other than `Queue` applies these. */
export class QueueRules {
  readonly queue: string;
  /** Absent if no process has declared the queue. */
  readonly format: CodecFormat | undefined;
  readonly defaults: JobDefaults | undefined;
  readonly #declared: DeclaredRules;

  constructor(queue: string, declared: DeclaredRules, publishedFormat?: CodecFormat) {
    this.queue = queue;
    this.format = declared.codec ? formatOf(declared.codec) : publishedFormat;
    this.defaults = declared.defaults;
    this.#declared = declared;
  }

  /**
   * @param assumed Used unless the queue is known to have another codec.
   * @throws InvalidArgumentError if only another process has the codec
   */
  codec(assumed: PayloadCodec = defaultCodec): PayloadCodec {
    const { format = formatOf(assumed) } = this;
    const codec = this.#declared.codec ?? (format === formatOf(assumed) ? assumed : BUILT_IN_CODECS[format]);
    if (codec !== undefined) return codec;
    const problem = `The queue ${describedValue(this.queue)} has a custom codec, which this process does not have.`;
    throw new InvalidArgumentError('payload', `${problem} Use an application that registers the queue with its codec.`);
  }

  /** Converts a job from outside the application. @throws the errors of `storedPayload` */
  async apply(job: NewJob, wasStored = false): Promise<NewJob> {
    return this.withDefaults({ ...job, payload: await this.storedPayload(job.name, job.payload, wasStored) });
  }

  withDefaults({ queue, name, payload, ...options }: NewJob): NewJob {
    return jobWith({ queue, name, payload }, options, this.defaults);
  }

  /**
   * Validates a payload from outside the application. Plain JSON is encoded, and anything else is stored unchanged.
   * @param wasStored Whether it derives from a stored payload, as in an export or a clone.
   * @throws InvalidPayloadError, InvalidJobError, the codec's error, or that of `codec`
   */
  async storedPayload(name: string, given: Payload, wasStored = false): Promise<Payload> {
    const isPlain = needsEncoding(this.format ?? 'json', given, wasStored);
    const payload = isPlain ? this.codec().encode(defaultCodec.decode(given), 'payload') : given;
    if (schemaOf(this.#declared.schemas, name) !== undefined) await this.checkSchema(name, this.#decode(payload));
    else if (this.format === 'rich') this.#decode(payload);
    else if (this.format?.startsWith('custom:')) this.checkReadable(payload);
    return payload;
  }

  /** @throws InvalidPayloadError */
  async checkSchema(name: string, value: unknown, path = 'payload'): Promise<void> {
    const schema = schemaOf(this.#declared.schemas, name);
    if (schema !== undefined) await checkPayload(schema, name, value, path);
  }

  /** Any payload passes unless this process has the codec. @throws InvalidJobError */
  checkReadable(payload: Payload): void {
    if (this.#declared.codec !== undefined) this.#decode(payload);
  }

  #decode(payload: Payload): unknown {
    try {
      return this.codec().decode(payload);
    } catch {
      throw new InvalidJobError(
        0,
        'payload',
        `cannot be decoded by the codec of the queue ${JSON.stringify(this.queue)}`,
      );
    }
  }
}
