import { describedValue } from './described-value.js';
import { HoldfastError } from './errors.js';
import type { FlowId } from './flow.js';

/** No flow or batch has this id, or it is no longer retained. */
export class FlowNotFoundError extends HoldfastError {
  readonly id: FlowId;

  constructor(id: FlowId, kind: 'flow or batch' | 'batch' = 'flow or batch') {
    super(
      'FLOW_NOT_FOUND',
      'rejected',
      `There is no ${kind} with the id ${describedValue(id)}. Check the id and the store. ` +
        'By default, a flow is deleted 24 hours after its end, or after 180 days if it is dead.',
    );
    this.id = id;
  }
}

/**
 * A flow or batch cannot be removed while it has unfinished jobs, so cancel it first. A flow from `step.spawn` also
 * cannot be removed until that step has ended.
 */
export class FlowRunningError extends HoldfastError {
  readonly id: FlowId;

  constructor(id: FlowId, problem = 'has unfinished jobs. Cancel it before you remove it.') {
    super('FLOW_RUNNING', 'rejected', `The flow or batch ${describedValue(id)} ${problem}`);
    this.id = id;
  }
}

/** The batch is sealed, so only one of its own running jobs can add to it. No job of the call was stored. */
export class BatchSealedError extends HoldfastError {
  readonly id: FlowId;

  constructor(id: FlowId) {
    super(
      'BATCH_SEALED',
      'rejected',
      `The batch ${describedValue(id)} is sealed, so only one of its own running jobs can add to it. ` +
        'Add the jobs before calling seal(), or open another batch.',
    );
    this.id = id;
  }
}

/** The batch was cancelled, so no job of the call was stored. A job or step that throws this is not retried. */
export class BatchCancelledError extends HoldfastError {
  readonly id: FlowId;

  constructor(id: FlowId) {
    super(
      'BATCH_CANCELLED',
      'rejected',
      `The batch ${describedValue(id)} was cancelled, so it accepts no more jobs. To start over, open another batch.`,
    );
    this.id = id;
  }
}
