import { type IfFailed, InvalidArgumentError, InvalidJobError, type NewJob } from '@holdfast/contract';
import { asTooLarge, describedValue, STORE_LIMITS as LIMITS, underlyingStore } from '@holdfast/contract/internal';
import type { PayloadCodec } from '../../codecs/payload-codec.js';
import { checkJobOptions, type JobOptions } from '../../job-options/job-options.js';

/**
 * The options of `Queue.draft`.
 * @interface
 */
export type DraftOptions<After extends string = string> = Omit<JobOptions, 'dedupe'> & {
  /**
   * The keys of the jobs in the same flow that this job waits for. Not in a batch.
   *
   * This job's `delayMs` and `expiresInMs` count from the enqueue, not from the end of those jobs.
   * @defaultValue None
   */
  readonly after?: readonly After[];
  /**
   * What this job does if one of the jobs in `after` does not complete. With `'stop'`, it ends without running. With
   * `'run'`, it starts when all of them have ended. See docs/guides/flows.md#failures.
   *
   * With `'stop'`, the job is dead if its dependency is dead, and otherwise cancelled. With `'run'`, a job that has not
   * started waits again if you retry its dependency. The jobs of a batch have no dependencies, so a batch rejects
   * `'stop'`.
   * @defaultValue `'stop'`
   */
  readonly ifFailed?: IfFailed;
};

/**
 * A job that has not been stored yet. Create one with `Queue.draft`.
 * @typeParam After The keys of its dependencies.
 */
export interface JobDraft<After extends string = string> {
  readonly queue: string;
  readonly name: string;
  readonly options: DraftOptions<After>;
  /** The store of its queue. */
  readonly store: object;
  /** Decodes its result in `step.spawn`. Default: the codec of its queue. */
  readonly codec?: PayloadCodec;
  /** Validates and encodes the payload, and applies the queue's defaults. The arguments are for error messages. */
  toJob(index: number, path: string): NewJob | Promise<NewJob>;
}

const FLOW_OPTIONS: ReadonlySet<string> = new Set(['after', 'ifFailed']);

/**
 * Checks everything but the payload.
 * @param argument The name of the draft in error messages.
 * @throws InvalidArgumentError, InvalidJobError
 */
export function checkDraft(argument: string, draft: JobDraft, index: number, store: object): void {
  if (typeof draft?.toJob !== 'function') {
    throw new InvalidArgumentError(argument, draft, 'the result of queue.draft()');
  }
  if (underlyingStore(draft.store) !== underlyingStore(store)) {
    const problem = `${argument} is a draft of the queue ${describedValue(draft.queue)}, which uses another store.`;
    throw new InvalidArgumentError(argument, `${problem} Create the queues and Flows with the same store.`);
  }
  checkJobOptions(draft.options, index, FLOW_OPTIONS, 'dedupe');
  const { after = [], ifFailed = 'stop', dedupe }: DraftOptions & JobOptions = draft.options;
  if (dedupe !== undefined) {
    throw new InvalidJobError(index, 'dedupe', 'is not allowed in a flow or a batch; pass a requestId instead');
  }
  if (!Array.isArray(after)) throw new InvalidArgumentError(`${argument}.after`, after, 'an array of keys');
  if (ifFailed !== 'stop' && ifFailed !== 'run') {
    throw new InvalidArgumentError(`${argument}.ifFailed`, ifFailed, "'stop' or 'run'");
  }
}

/** As `checkDraft`, for the callback and the jobs of a batch. */
export function checkBatchDraft(argument: string, draft: JobDraft, index: number, store: object): void {
  checkDraft(argument, draft, index, store);
  const { after = [], ifFailed } = draft.options;
  if (after.length === 0 && ifFailed !== 'stop') return;
  const option = `${argument}.${after.length > 0 ? 'after' : 'ifFailed'}`;
  throw new InvalidArgumentError(
    option,
    `${option} cannot be used in a batch. Its callback always runs after all of its other jobs, however they ended.`,
  );
}

/** @throws InvalidArgumentError as soon as the payloads are too large together, or the errors of `Queue.enqueue` */
export async function encodeDrafts(
  drafts: readonly Pick<JobDraft, 'toJob'>[],
  nameOf: (index: number) => string,
): Promise<NewJob[]> {
  const jobs: NewJob[] = [];
  let length = 0;
  for (const [index, draft] of drafts.entries()) {
    const encoding = draft.toJob(index, `${nameOf(index)}.payload`);
    const job = encoding instanceof Promise ? await encoding : encoding;
    jobs.push(job);
    length += job.payload?.length ?? 0;
    if (length <= LIMITS.enqueueBytesMax) continue;
    const message =
      `The payloads exceed ${LIMITS.enqueueBytesMax} bytes after ${jobs.length} jobs. ` +
      'Store large data elsewhere, or add the jobs to a batch in several calls.';
    throw asTooLarge(new InvalidArgumentError('drafts', message));
  }
  return jobs;
}
