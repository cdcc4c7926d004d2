import type { Clock, JobStore, LeasedJob } from '@holdfast/contract';
import type { PayloadCodec } from '../../codecs/payload-codec.js';
import type { TimeLimit } from '../../runtime/time-limit.js';
import type { HandlerCall } from '../handler/handler-call.js';
import type { CallbackTimeout } from '../handler/step-backend.js';
import type { StepSettings } from '../step-policy.js';

type EventJob = Omit<LeasedJob, 'payload'> & { readonly payload: unknown };

/** The parts of the worker that steps use. */
export interface StepParts {
  readonly store: Partial<JobStore>;
  readonly clock: Clock;
  readonly codec: PayloadCodec;
  readonly steps: StepSettings;
  readonly runaways: {
    add(runaway: CallbackTimeout & { readonly job: EventJob }, startedAtMs: number, ended: Promise<unknown>): void;
  };
  readonly reportError: (error: unknown, during: 'step' | 'cleanup', job: EventJob) => void;
  /** Calls a named backoff function. If that fails, it reports the error and returns `undefined`. */
  readonly namedDelayMs: (name: string, attempt: number, error: unknown, job: EventJob) => number | undefined;
  readonly onStepFailed: (event: {
    job: EventJob;
    step: string;
    failures: number;
    maxAttempts?: number;
    error: Error;
    retryInMs?: number;
  }) => void;
}

/** Implemented by RunningJob. */
export interface StepAttempt {
  hasProgress: boolean;
  readonly leased: LeasedJob;
  readonly eventJob: EventJob;
  readonly startedAtMs: number;
  readonly call: HandlerCall;
  readonly signal: AbortSignal;
  readonly aborted: Error | undefined;
  readonly handover: Error | undefined;
  readonly leaseEndsAtMs: number;
  readonly timeLimit: TimeLimit | undefined;
  abort(reason: 'timeout'): void;
  extend(): Promise<void>;
  warnIfAborted(step: string): void;
}
