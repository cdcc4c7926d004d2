import { didYouMean } from '@holdfast/contract/internal';

export type OperatorErrorCode =
  | 'INVALID_REQUEST'
  | 'JOB_NOT_FOUND'
  | 'JOB_STATE'
  | 'CHANGED_MEANWHILE'
  | 'QUEUE_NOT_FOUND'
  | 'QUEUE_MISSPELLED'
  | 'GROUP_MISSPELLED'
  | 'OWN_QUEUE'
  | 'NOT_SUPPORTED'
  | 'FIELD_REDACTED'
  | 'FILTER_INVALID'
  | 'PLAN_EXPIRED'
  | 'OPERATION_NOT_FOUND'
  | 'OPERATION_OVER'
  | 'REQUEST_MISMATCH'
  | 'REQUEST_UNFINISHED'
  | 'STORE_FULL';

/** A rejected request, which changed nothing. The message is safe to show to the operator. */
export class OperatorError extends Error {
  override readonly name = 'OperatorError';
  readonly code: OperatorErrorCode;
  /** The part of the request that was rejected. */
  readonly field: string | undefined;

  constructor(code: OperatorErrorCode, message: string, field?: string) {
    super(message);
    this.code = code;
    this.field = field;
  }
}

export class InternalQueueError extends OperatorError {
  readonly queue: string;

  constructor(queue: string, field: string) {
    const message = `${field} refers to an internal Holdfast queue, which cannot be modified. Nothing was changed.`;
    super('OWN_QUEUE', message, field);
    this.queue = queue;
  }
}

/** Each interface has its own way to allow a new queue, and adds that advice to the message. */
export class MisspelledQueueError extends OperatorError {
  readonly queue: string;
  readonly similar: string;

  constructor(queue: string, similar: string, field: string) {
    const message = `Unknown queue ${JSON.stringify(queue)}. ${didYouMean(queue, similar)}`;
    super('QUEUE_MISSPELLED', message, field);
    this.queue = queue;
    this.similar = similar;
  }
}

export class MisspelledGroupError extends OperatorError {
  constructor(message: string, field: string) {
    super('GROUP_MISSPELLED', message, field);
  }
}

/** The request has an `expected` value, and would overwrite a change that its sender has not seen. */
export class ChangedMeanwhileError extends OperatorError {
  /** What the sender must expect in order to apply the action anyway. */
  readonly current: object | null;

  /** @param change Says who has changed what. */
  constructor(change: string, current: object | null) {
    super('CHANGED_MEANWHILE', `${change} Your request was not applied.`, 'expected');
    this.current = current;
  }
}

export class EmptyPlanError extends OperatorError {
  constructor() {
    super('INVALID_REQUEST', 'The plan matches no jobs. Nothing was changed.');
  }
}

export function noSuchJob(): OperatorError {
  return new OperatorError('JOB_NOT_FOUND', 'The job does not exist. It may have been deleted.');
}

/** For a feature that the store does not implement. */
export function unsupported(what: string): OperatorError {
  return new OperatorError('NOT_SUPPORTED', `The configured store does not support ${what}.`);
}
