import type { Clock, JobStore, LeasedJob } from '@holdfast/contract';
import type { PayloadCodec } from '../../codecs/payload-codec.js';
import type { HandlerCall } from '../handler/handler-call.js';
import type { StepFailure } from '../handler/step-backend.js';
import type { StepOptions } from '../step.js';

/** The parts of the worker that steps use. */
export interface StepParts {
  readonly store: Partial<JobStore>;
  readonly clock: Clock;
  readonly codec: PayloadCodec;
  readonly steps: StepOptions | undefined;
  readonly reportError: (error: unknown, during: 'step', job: StepAttempt['eventJob']) => void;
  readonly onStepFailed: (job: StepAttempt['eventJob'], step: string, failure: StepFailure) => void;
}

/** Implemented by RunningJob. */
export interface StepAttempt {
  readonly leased: LeasedJob;
  readonly eventJob: Omit<LeasedJob, 'payload'> & { readonly payload: unknown };
  readonly startedAtMs: number;
  readonly call: HandlerCall;
  readonly signal: AbortSignal;
  readonly aborted: Error | undefined;
  readonly handover: Error | undefined;
  readonly leaseEndsAtMs: number;
  extend(): Promise<void>;
  warnIfAborted(step: string): void;
}
