import type { Mutant } from './mutant.js';

/** Bugs in `Queue` and `Worker`. */
export const QUEUE_MUTANTS: readonly Mutant[] = [
  {
    name: 'lease-dropped-before-ack',
    mistake: 'Lease renewal stops when the handler returns, before the ack is stored.',
    file: 'packages/core/src/worker/leases/lease-renewer.ts',
    text: '.filter((run) => run.holdsLease)',
    replacement: '.filter((run) => run.working)',
    caughtBy: {
      file: 'packages/core/src/worker/leases/lease-renewer.test.ts',
      title: 'is renewed while the ack is pending',
    },
  },
  {
    name: 'late-result-settles',
    mistake: "A handler's result is sent to the store after its lease was lost.",
    file: 'packages/core/src/worker/attempts/run-job.ts',
    text: 'if (!isOurs) {',
    replacement: 'if (false) {',
    caughtBy: {
      file: 'packages/core/src/worker/leases/worker-leases.test.ts',
      title: 'that are lost abort the handler, and its result is not acked',
    },
  },
  {
    name: 'concurrency-exceeded',
    mistake: 'A worker claims its full concurrency regardless of the jobs already running.',
    file: 'packages/core/src/worker/claiming/slots.ts',
    text: 'this.limit) - taken,',
    replacement: 'this.limit),',
    caughtBy: {
      file: 'packages/core/src/worker/worker.test.ts',
      title: 'fills all free slots in one call, and refills a slot as soon as it is free',
    },
  },
  {
    name: 'pending-acks-unbounded',
    mistake: 'A worker keeps claiming while the store accepts no acks.',
    file: 'packages/core/src/worker/claiming/slots.ts',
    text: '2 * this.concurrency - this.#unsettled',
    replacement: '2 * this.concurrency',
    caughtBy: {
      file: 'packages/core/src/worker/worker.test.ts',
      title: 'stops when unconfirmed acks reach twice the concurrency',
    },
  },
  {
    name: 'lease-not-extended',
    mistake: 'A lease is never extended.',
    file: 'packages/core/src/worker/leases/lease-renewer.ts',
    text: 'if (this.#timerSet || this.#stopped) return;',
    replacement: 'if (this.#options) return;',
    caughtBy: {
      file: 'packages/core/src/worker/leases/worker-leases.test.ts',
      title: 'are renewed in one call every third of leaseMs, however long the handler runs',
    },
  },
  {
    name: 'lease-extended-once',
    mistake: 'A lease is extended only once.',
    file: 'packages/core/src/worker/leases/lease-renewer.ts',
    text: 'this.#setTimer();\n    // Only one renewal',
    replacement: '// Only one renewal',
    caughtBy: {
      file: 'packages/core/src/worker/leases/worker-leases.test.ts',
      title: 'are renewed in one call every third of leaseMs, however long the handler runs',
    },
  },
  {
    name: 'missed-extension',
    mistake: 'A renewal that falls due during another renewal is skipped.',
    file: 'packages/core/src/worker/leases/lease-renewer.ts',
    text: 'if (missed) this.#extendAll();',
    replacement: 'void missed;',
    caughtBy: {
      file: 'packages/core/src/worker/leases/worker-leases.test.ts',
      title: 'are renewed again immediately if a renewal came due during the previous one',
    },
  },
  {
    name: 'lease-made-shorter',
    mistake: 'Renewal shortens a lease that the handler had extended.',
    file: 'packages/core/src/worker/leases/lease-renewer.ts',
    text: 'Math.max(this.#options.leaseMs, keptUntilMs - nowMs)',
    replacement: 'Math.max(this.#options.leaseMs, Math.min(keptUntilMs - nowMs, 0))',
    caughtBy: {
      file: 'packages/core/src/worker/leases/worker-leases.test.ts',
      title: 'can be extended by the handler, and renewals do not shorten them',
    },
  },
  {
    name: 'no-release-on-close',
    mistake: 'A closing worker does not release the job of a handler that ignores its signal.',
    file: 'packages/core/src/worker/worker.ts',
    text: 'await endsWithin(clock, LAST_CALLS_MS, Promise.all([this.#releaseRuns(left), this.#slots.settled()]));',
    replacement: 'void left; void LAST_CALLS_MS;',
    caughtBy: {
      file: 'packages/core/src/worker/worker-close.test.ts',
      title: 'releases the job of a handler that ignores the abort, and discards its late result',
    },
  },
  {
    name: 'claimed-after-close',
    mistake: 'Jobs claimed during close are run.',
    file: 'packages/core/src/worker/claiming/claim-loop.ts',
    text: 'if (stopped.aborted) await release(startable);\n    else {',
    replacement: 'void release;\n    {',
    caughtBy: {
      file: 'packages/core/src/worker/worker-close.test.ts',
      title: 'releases jobs that a claim returns after close',
    },
  },
  {
    name: 'shutdown-is-failure',
    mistake: 'A handler that stops for shutdown counts as failed.',
    file: 'packages/core/src/worker/outcomes/outcome.ts',
    text: "if (aborted.reason === 'shutdown') return { kind: 'released' };",
    replacement: '',
    caughtBy: {
      file: 'packages/core/src/worker/worker-close.test.ts',
      title: 'aborts the signal after the grace period, and releases the job without counting the attempt',
    },
  },
  {
    name: 'unrecoverable-retried',
    mistake: 'A job is retried after an UnrecoverableError.',
    file: 'packages/core/src/worker/retries/decide-retry.ts',
    text: 'requestedMs === undefined && isUnrecoverable(thrown)',
    replacement: 'false',
    caughtBy: {
      file: 'packages/core/src/worker/worker.test.ts',
      title: 'is dead without retries when it throws UnrecoverableError',
    },
  },
  {
    name: 'listener-kills',
    mistake: 'An exception in an event listener interrupts the worker.',
    file: 'packages/core/src/runtime/emitter.ts',
    text: '} catch (error) {\n        warn(error);',
    replacement: '} catch (error) {\n        throw error;',
    caughtBy: {
      file: 'packages/core/src/worker/worker.test.ts',
      title: 'are still emitted after a listener throws',
    },
  },
  {
    name: 'ack-not-retried',
    mistake: 'An ack that fails because the store is unavailable is not retried.',
    file: 'packages/core/src/worker/outcomes/settle-batch.ts',
    text: 'if (!(error instanceof StoreFailedError)) throw error;',
    replacement: 'if (error !== StoreFailedError) throw error;',
    caughtBy: {
      file: 'packages/core/src/worker/worker.test.ts',
      title: 'receives the acks again after it recovers',
    },
  },
  {
    name: 'acks-too-large-for-one-call',
    mistake: "Acks are batched beyond the store's size limit, so the whole batch is rejected.",
    file: 'packages/core/src/worker/outcomes/settle-batch.ts',
    text: 'if (count > 0 && bytes > STORE_LIMITS.settleBytesMax) return count;',
    replacement: 'void bytes;',
    caughtBy: {
      file: 'packages/core/src/worker/outcomes/results.test.ts',
      title: 'of jobs that finish together are all stored, even if they exceed the size of one call',
    },
  },
  {
    name: 'retry-without-backoff',
    mistake: 'A failing store is retried without a growing delay.',
    file: 'packages/core/src/runtime/delays.ts',
    text: 'FIRST_MS * 2 ** Math.min(failures - 1, 10)',
    replacement: 'FIRST_MS + 0 * failures',
    caughtBy: {
      file: 'packages/core/src/worker/worker.test.ts',
      title: 'is retried with backoff until it recovers',
    },
  },
  {
    name: 'nan-stored',
    mistake: 'NaN is stored, and JSON turns it into null.',
    file: 'packages/core/src/codecs/json-check.ts',
    text: 'return Number.isFinite(value) ? undefined :',
    replacement: "return typeof value === 'number' ? undefined :",
    caughtBy: { file: 'packages/core/src/codecs/json-codec.test.ts', title: 'NaN' },
  },
];
