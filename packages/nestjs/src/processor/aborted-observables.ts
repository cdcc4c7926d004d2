import { type JobAbortedError } from '@holdfast/contract';
import { type JobContext, type StepContext } from '@holdfast/core';
import {
  type CallContext,
  listenForAbort,
  runOf,
  signalOf,
  systemClock,
  UNSUBSCRIBED_MS,
} from '@holdfast/core/internal';
import {
  catchError,
  combineLatest,
  filter,
  isObservable,
  mergeMap,
  NEVER,
  Observable,
  Subject,
  takeUntil,
  tap,
  throwError,
} from 'rxjs';
import { attemptsOfCall, type Call } from './job-arguments.js';

/** An interceptor that retries an aborted call more often than this is taken to retry without limit. */
const ABORTED_RETRIES_MAX = 10;

/**
 * Unsubscribes from a handler's Observable once its result cannot count for any of its jobs, and fails it with the
 * reason of the abort after `UNSUBSCRIBED_MS`. Returns other values unchanged.
 */
export function untilAbandoned(result: unknown, jobs: Call[0], context: JobContext): unknown {
  if (!isObservable(result)) return result;
  // The handler of a chunk may have taken jobs out of its array.
  const all = Array.isArray(jobs) ? [...(context as CallContext).jobsInOrder()] : jobs;
  const contexts = attemptsOfCall(all, context).map(([, own]) => own as StepContext);
  let abort: JobAbortedError | undefined;
  const aborted = combineLatest(contexts.map(abandoned)).pipe(
    mergeMap(([reason]) => {
      abort = reason;
      return throwError(() => reason);
    }),
  );
  return unlessDiscarded(result, context).pipe(
    takeUntil(aborted),
    // After a shutdown, the process may end before a delayed error could release anything.
    catchError((error) =>
      abort === undefined || abort.reason === 'shutdown' ? throwError(() => error) : failLater(error, contexts[0]!),
    ),
  );
}

function failLater(error: unknown, context: JobContext): Observable<never> {
  const clock = runOf(context)?.stepParts.clock ?? systemClock;
  return new Observable((subscriber) => {
    const timer = clock.setTimer(UNSUBSCRIBED_MS, () => subscriber.error(error), true);
    return () => clock.clearTimer(timer);
  });
}

/**
 * An interceptor may commit at any value or at the end, so it must see neither once `discardAbortedResults` applies.
 * The error waits for the end, so that the handler can clean up first. For a chunk, `recordItems` does this.
 */
function unlessDiscarded(result: Observable<unknown>, context: JobContext): Observable<unknown> {
  const abortOfResult = runOf(context)?.call.abortOfResult;
  if (abortOfResult === undefined) return result;
  const complete = (): void => {
    const aborted = abortOfResult(false);
    if (aborted !== undefined) throw aborted;
  };
  return result.pipe(
    filter(() => abortOfResult(false) === undefined),
    tap({ complete }),
  );
}

/**
 * Keeps an interceptor's `retry()` from calling an aborted handler again. The first retries fail, so that outer
 * interceptors still see the error. Then the interceptors are unsubscribed, which frees the slot.
 */
export async function withoutAbortedRetries(
  context: JobContext,
  handle: () => unknown,
  intercept: (handle: () => unknown) => unknown,
): Promise<unknown> {
  const stop = new Subject<never>();
  let calls = 0;
  let abortedRetries = 0;
  const result = await intercept(() => {
    if (calls++ === 0 || !signalOf(context).aborted) return handle();
    const { reason } = signalOf(context);
    if (++abortedRetries <= ABORTED_RETRIES_MAX) return Promise.reject(reason);
    stop.error(reason);
    return Promise.resolve(NEVER);
  });
  return isObservable(result) ? result.pipe(takeUntil(stop)) : result;
}

function abandoned(context: StepContext): Observable<JobAbortedError> {
  const signal = signalOf(context);
  return new Observable((subscriber) => {
    const onAbort = (): void => {
      const error: JobAbortedError = signal.reason;
      // After these, a result counts until the run ends. An earlier error would let `catchError` complete the job.
      const isGraceful = error.reason === 'timeout' || error.reason === 'shutdown';
      if (isGraceful && runOf(context)?.working) context.defer(() => subscriber.next(error));
      else subscriber.next(error);
    };
    if (signal.aborted) onAbort();
    return listenForAbort(signal, onAbort);
  });
}
