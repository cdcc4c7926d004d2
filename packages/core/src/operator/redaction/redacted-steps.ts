import type { JobDetail, JobStep, JobStore, Payload, PayloadText, ShownStep } from '@holdfast/contract';
import { mapInBatches } from '../../runtime/map-in-batches.js';
import { PAYLOAD_BYTES_SHOWN_MAX, payloadText } from '../views/payload-text.js';
import { REDACTED } from './redact-json.js';
import type { Redaction } from './redaction.js';

const OUTCOMES_SHOWN_MAX = 20;
/** The steps of a page have equal shares of this size for their values. */
const PAGE_BYTES_MAX = 1024 * 1024;

type Step = JobStep<Payload>;

/** Redacts the steps of one job. Each value is treated as the result of the job that produced it. */
export class RedactedSteps {
  readonly #store: JobStore;
  readonly #redaction: Redaction;
  readonly #job: JobDetail;
  readonly #shownJob: JobDetail;
  readonly #steps: readonly Step[];
  #hasSecrets: boolean | undefined;

  /** @throws what the `redact` function throws for the job */
  constructor(store: JobStore, redaction: Redaction, job: JobDetail, steps: readonly Step[]) {
    this.#store = store;
    this.#redaction = redaction;
    this.#job = job;
    this.#shownJob = redaction.job(job).job;
    this.#steps = steps;
  }

  async page(offset: number, limit: number): Promise<ShownStep[]> {
    const page = this.#steps.slice(offset, offset + limit);
    const shown: ShownStep[] = [];
    for (const step of page) shown.push(await this.#step(step, PAGE_BYTES_MAX / page.length));
    return shown;
  }

  async #step({ result, cursor, error, mailbox, outcomes, ...step }: Step, bytesMax: number): Promise<ShownStep> {
    const job = this.#job;
    return {
      ...step,
      ...(result !== undefined && { result: this.#value(job, step.name, result, bytesMax) }),
      ...(cursor !== undefined && { cursor: this.#value(job, step.name, cursor, bytesMax) }),
      ...(error && { error: this.#redaction.stepError(job, error) }),
      ...(mailbox && { mailbox: { ...mailbox, key: this.#key(mailbox.key) } }),
      ...(outcomes && (await this.#spawned(step.name, outcomes, bytesMax))),
    };
  }

  async #spawned(
    name: string,
    all: NonNullable<Step['outcomes']>,
    bytesMax: number,
  ): Promise<Pick<ShownStep, 'outcomes' | 'spawned'>> {
    const completed = all.filter(({ state }) => state === 'completed');
    const listed = [...all.filter(({ state }) => state !== 'completed'), ...completed].slice(0, OUTCOMES_SHOWN_MAX);
    const outcomes = await mapInBatches(listed, async (outcome) => {
      // A `redact` function may have other rules for the spawned job, and its outcome may quote its payload.
      const job = this.#redaction.hidesAnything ? await this.#store.job(outcome.jobId) : undefined;
      if (outcome.state !== 'completed') {
        return {
          ...outcome,
          ...(outcome.error && { error: this.#redaction.stepError(job, outcome.error, this.#job) }),
        };
      }
      const { result, ...rest } = outcome;
      return result === undefined
        ? rest
        : { ...rest, result: this.#value(job, name, result, bytesMax / listed.length) };
    });
    return { outcomes, spawned: { total: all.length, completed: completed.length } };
  }

  #value(job: JobDetail | undefined, name: string, value: Payload, bytesMax: number): PayloadText {
    const shown = this.#redaction.stepValue(job, name, value, this.#job);
    const text = payloadText(shown, Math.min(PAYLOAD_BYTES_SHOWN_MAX, Math.floor(bytesMax)));
    return shown === value ? text : { ...text, redacted: true };
  }

  /** A key can be derived from any hidden value, so a job with secrets shows only the keys that its payload shows. */
  #key(key: string): string {
    const { payload } = this.#shownJob;
    if (typeof payload === 'string' && payload.includes(key)) return key;
    this.#hasSecrets ??= this.#redaction.needsWholeJob || this.#hidesAnyValue();
    return this.#hasSecrets ? REDACTED : this.#redaction.text(key);
  }

  #hidesAnyValue(): boolean {
    const { payload, headers = {} } = this.#shownJob;
    if (payload !== this.#job.payload || Object.values(headers).some((value) => value.includes(REDACTED))) return true;
    return this.#steps.some(({ name, result, outcomes = [] }) =>
      [result, ...outcomes.map((outcome) => ('result' in outcome ? outcome.result : undefined))].some(
        (value) => value !== undefined && this.#redaction.stepValue(this.#job, name, value) !== value,
      ),
    );
  }
}
