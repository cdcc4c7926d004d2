/** Plans the changes to a step whose callback has thrown. See "Replay" in docs/internals/steps.md. */
import type { JobError } from '@holdfast/contract';
import { errorSummary } from '@holdfast/contract/internal';
import { cutText, describedValue } from '@holdfast/contract/rules';
import type { PayloadCodec } from '../../codecs/payload-codec.js';
import { readOr } from '../../errors/error-cause.js';
import type { LiftedPin, StepFailure } from '../handler/step-backend.js';
import type { Journal, StepChange } from '../storage/journal.js';
import { encodeValue, STEP_LIMITS, type StepRecord } from '../storage/step-records.js';

export function failureFields(
  { failures, error, properties }: Omit<StepFailure, 'next'>,
  codec: PayloadCodec,
): Partial<StepRecord> {
  return {
    failures: failures || undefined,
    error: recordedError(error),
    // A codec need not accept text.
    ...(properties && { errorProperties: readOr(undefined, () => encodeValue(codec, properties, 'error')) }),
  };
}

/** A long message is truncated, or replaced by its summary if truncation would remove the problem that it reports. */
export function recordedError({ class: name, message }: JobError): JobError {
  const start = cutText(message, STEP_LIMITS.errorBytesMax);
  const summary = cutText(errorSummary(message), STEP_LIMITS.errorBytesMax);
  return { class: name, message: errorSummary(start) === summary ? start : summary };
}

export function planFinal(step: StepRecord | undefined, nowMs: number): StepChange | undefined {
  if (step === undefined || step.state === 'completed' || step.isFinal) return undefined;
  return { step: { endedAtMs: nowMs, ...step, state: 'failed', isFinal: true } };
}

/** A replay that left the branch of an earlier run keeps the pin, because that branch may have been a fallback. */
export function planUnpin(
  step: StepRecord,
  { hasLaterSteps, completedStep }: LiftedPin,
  journal: Journal,
  warn: (problem: string) => void,
): StepChange | undefined {
  const next = step.pin?.next;
  if (!hasLaterSteps && next !== undefined && journal.get(next)?.state === 'completed') {
    warn(
      `is not retried, because ${describedValue(next)} completed after its error was caught. The handler has now ` +
        'thrown instead of continuing with that step. A replayed error is a copy, so test its code or name instead of its class.',
    );
    return undefined;
  }
  if (completedStep !== undefined) {
    warn(
      `will run again although ${describedValue(completedStep)} completed after its error was caught. If that step ` +
        'is a fallback or a compensation, set the steps option of the processor or worker.',
    );
  }
  return { step: { ...step, pin: undefined } };
}
