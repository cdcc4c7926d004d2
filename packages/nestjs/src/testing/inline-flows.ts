import { type FlowId } from '@holdfast/contract';
import { type Batch, type BatchOptions, Flows, type FlowsOptions, type OpenedBatch } from '@holdfast/core';

/**
 * Runs jobs after each call that can make some ready. That cannot happen within the call's commit: calls on a batch
 * take turns, so a handler that adds to its batch would wait for the call that is waiting for the handler.
 */
export class InlineFlows extends Flows {
  readonly #drain: () => Promise<void>;

  constructor(options: FlowsOptions, drain: () => Promise<void>) {
    super(options);
    this.#drain = drain;
    const enqueue = this.enqueue.bind(this);
    this.enqueue = (drafts, flowOptions) => this.#thenDrain(enqueue(drafts, flowOptions));
  }

  override batch(id: FlowId): Batch {
    return this.#draining(super.batch(id));
  }

  override async openBatch(options: BatchOptions): Promise<OpenedBatch> {
    return this.#draining(await super.openBatch(options));
  }

  #draining<Handle extends Batch>(batch: Handle): Handle {
    const [add, seal] = [batch.add.bind(batch), batch.seal.bind(batch)];
    batch.add = (drafts, options) => this.#thenDrain(add(drafts, options));
    batch.seal = () => this.#thenDrain(seal());
    return batch;
  }

  async #thenDrain<Result>(call: Promise<Result>): Promise<Result> {
    const result = await call;
    await this.#drain();
    return result;
  }
}
