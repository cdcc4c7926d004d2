import type { NewJob } from '@holdfast/contract';
import { STORE_LIMITS } from '@holdfast/contract/internal';
import type { PayloadCodec } from '../../codecs/payload-codec.js';
import { completeJob } from '../../queue-settings/rules/job-defaults.js';
import type { RuleReader } from '../../queue-settings/rules/rule-table.js';
import { encodeValue, fromStored, type StoredValue } from '../storage/step-records.js';

/** The part of `StepBackend` that converts values. Those of spawned jobs follow the rules of their own queues. */
export class StepValues {
  readonly #codec: PayloadCodec;
  readonly #read: RuleReader;
  #latest: { readonly queue: string; readonly rules: ReturnType<RuleReader> } | undefined;

  constructor(codec: PayloadCodec, read: RuleReader) {
    this.#codec = codec;
    this.#read = read;
  }

  encode(value: unknown, path: string, bytesMax?: number): StoredValue {
    return encodeValue(this.#codec, value, path, bytesMax);
  }

  async encodeJob(job: NewJob, value: unknown, path: string): Promise<NewJob> {
    const rules = await this.#rulesOf(job.queue);
    const codec = rules.codec(this.#codec);
    const payload = fromStored(encodeValue(codec, value, path, STORE_LIMITS.payloadBytesMax));
    await rules.checkSchema(job.name, value, path);
    return completeJob(job, payload, rules, { codec });
  }

  decode(value: StoredValue, queue?: string): unknown {
    if (queue === undefined) return this.#codec.decode(fromStored(value));
    return this.#rulesOf(queue).then((rules) => rules.codec(this.#codec).decode(fromStored(value)));
  }

  /** The jobs of a spawn usually share a queue. */
  #rulesOf(queue: string): ReturnType<RuleReader> {
    if (this.#latest?.queue !== queue) this.#latest = { queue, rules: this.#read(queue) };
    return this.#latest.rules;
  }
}
