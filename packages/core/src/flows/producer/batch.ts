import { type FlowId, InvalidArgumentError, type JobId } from '@holdfast/contract';
import {
  asTooLarge,
  checkedRequestId,
  checkOptions,
  STORE_LIMITS as LIMITS,
  optionsOf,
} from '@holdfast/contract/internal';
import type { AddSequence, BatchAddOptions, BatchWriter } from './batch-writer.js';
import { checkBatchDraft, encodeDrafts, type JobDraft } from './draft.js';

/** A handle for adding jobs to a batch. It holds no resources. Get one from `Flows.openBatch` or `Flows.batch`. */
export class Batch {
  readonly id: FlowId;
  readonly #writer: BatchWriter;
  readonly #sequence: AddSequence | undefined;

  constructor(id: FlowId, writer: BatchWriter, sequence?: AddSequence) {
    this.id = id;
    this.#writer = writer;
    this.#sequence = sequence;
  }

  /**
   * Adds up to 10,000 jobs atomically, and returns their ids in input order. They can start at once.
   * @throws BatchSealedError if the batch is sealed and `from` is not one of its running jobs
   * @throws BatchCancelledError, FlowNotFoundError, or the errors of `Queue.enqueueMany`
   */
  async add(drafts: readonly JobDraft[], options: BatchAddOptions = {}): Promise<JobId[]> {
    checkOptions(optionsOf('add'), options, ['requestId', 'from']);
    checkedRequestId(options);
    if (options.from !== undefined && typeof options.from?.id !== 'string') {
      throw new InvalidArgumentError('from', options.from, 'the job that the handler received');
    }
    if (!Array.isArray(drafts)) throw new InvalidArgumentError('drafts', drafts, 'an array');
    if (drafts.length > LIMITS.enqueueJobsMax) {
      const hint = 'Add the jobs in several calls.';
      throw asTooLarge(
        new InvalidArgumentError('drafts.length', drafts.length, `at most ${LIMITS.enqueueJobsMax}`, hint),
      );
    }
    const nameOf = (index: number): string => `drafts[${index}]`;
    for (const [index, draft] of drafts.entries()) checkBatchDraft(nameOf(index), draft, index, this.#writer.store);
    return this.#writer.add(this.id, encodeDrafts(drafts, nameOf), options, this.#sequence);
  }

  /**
   * Declares that all jobs have been added, so that the callback runs once they have ended. Safe to repeat.
   * @throws FlowNotFoundError
   */
  async seal(): Promise<void> {
    await this.#writer.seal(this.id);
  }
}

/** The result of `Flows.openBatch`. */
export type OpenedBatch = Batch & { readonly callbackId: JobId };
