import { InvalidArgumentError, type Payload, PayloadUnsupportedError } from '@holdfast/contract';
import { invalidArgument, payloadProblem, STORE_LIMITS, tooLarge } from '@holdfast/contract/internal';
import { OVERSIZE_FACTOR, OVERSIZED } from '../../codecs/size-limit.js';
import type { PayloadReader } from '../attempts/read-payload.js';
import type { RunningJob } from '../attempts/running-job.js';
import { WRAPPED } from '../chunks/chunk-results.js';
import type { EventJob } from '../worker-events.js';
import type { EndParts } from './emit-outcome.js';
import { encodeResult } from './encode-result.js';
import { type Ending, LostResult } from './outcome.js';

type ResultParts = Pick<EndParts, 'reportError'> &
  Pick<PayloadReader, 'codec' | 'runCodec'> & { readonly store: object };

/** The handler succeeded, so a result that cannot be stored is reported as an error but does not cause a retry. */
export function endingOfReturn(run: RunningJob, returned: unknown, parts: ResultParts): Ending {
  if (returned === undefined) return { kind: 'completed' };
  const job = run.eventJob;
  const { codec, runCodec, store } = parts;
  try {
    if (returned instanceof LostResult) throw new PayloadUnsupportedError('result', returned.why.replace(/\.$/, ''));
    if (returned === WRAPPED) throw wrappedResult();
    if (returned !== OVERSIZED) run.returned = returned;
    // An isolated handler's result may already have been found too large.
    const result = returned === OVERSIZED ? OVERSIZED : runCodec(() => encodeResult(codec, returned, job, store));
    if (result === OVERSIZED) throw resultTooLarge(job, `more than ${OVERSIZE_FACTOR * STORE_LIMITS.resultBytesMax}`);
    checkResult(job, result);
    // Copy the bytes: the ack is batched, and the codec may reuse or detach its buffer in the meantime.
    return { kind: 'completed', result: typeof result === 'string' ? result : new Uint8Array(result) };
  } catch (error) {
    parts.reportError(error, 'result', job);
    return { kind: 'completed', resultLost: true };
  }
}

/** Checked here because one invalid result would make the store reject the acks of the whole batch. */
function checkResult(job: EventJob, result: Payload): void {
  const problem = payloadProblem(result, Number.POSITIVE_INFINITY);
  if (problem !== undefined) throw invalidArgument({ argument: 'result', path: 'The encoded result' }, problem);
  if (result.length * 3 > STORE_LIMITS.resultBytesMax && Buffer.byteLength(result) > STORE_LIMITS.resultBytesMax) {
    throw resultTooLarge(job, Buffer.byteLength(result));
  }
}

function wrappedResult(): InvalidArgumentError {
  return new InvalidArgumentError(
    'result',
    'An interceptor or around changed the results of a chunk into another kind of value. Return an array with an item ' +
      'for each job, or leave the results of chunks unchanged.',
  );
}

function resultTooLarge({ id, queue, name }: EventJob, bytes: number | string): InvalidArgumentError {
  return invalidArgument(
    { argument: 'result', owner: `Job ${id} (${queue}/${name})`, path: 'result' },
    tooLarge(STORE_LIMITS.resultBytesMax, bytes),
    'Store it elsewhere and return a reference.',
  );
}
