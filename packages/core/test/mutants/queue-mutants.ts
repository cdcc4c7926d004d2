import type { Mutant } from './mutant.js';

/** How a worker runs jobs. */
export const QUEUE_MUTANTS: readonly Mutant[] = [
  {
    name: 'lease-dropped-before-ack',
    mistake: 'A lease is extended only until its handler is done, not until the store knows that.',
    file: 'packages/core/src/queue/worker/lease-renewer.ts',
    text: '.filter((run) => run.holdsLease)',
    replacement: '.filter((run) => run.working)',
    caughtBy: {
      file: 'packages/core/src/queue/worker/lease-renewer.test.ts',
      title: 'is kept while the end of its attempt waits to be written',
    },
  },
  {
    name: 'late-result-settles',
    mistake: 'What a handler answers after its lease was lost is told to the store.',
    file: 'packages/core/src/queue/worker/run-job.ts',
    text: 'if (!ours) return parts.onEnded(run);',
    replacement: 'void ours;',
    caughtBy: {
      file: 'packages/core/src/queue/worker/worker.test.ts',
      title: 'that are lost abort the handler with the reason, and its end is kept to itself',
    },
  },
  {
    name: 'concurrency-exceeded',
    mistake: 'A worker claims as many jobs as it may run, whatever runs already.',
    file: 'packages/core/src/queue/worker/slots.ts',
    text: 'this.#concurrency - this.#handling,',
    replacement: 'this.#concurrency,',
    caughtBy: {
      file: 'packages/core/src/queue/worker/worker.test.ts',
      title: 'fills the free slots in one call, and a slot that ends as soon as it ends',
    },
  },
  {
    name: 'ends-unbounded',
    mistake: 'A worker runs on and on while the store takes no end.',
    file: 'packages/core/src/queue/worker/slots.ts',
    text: '2 * this.#concurrency - this.runs.size',
    replacement: '2 * this.#concurrency',
    caughtBy: {
      file: 'packages/core/src/queue/worker/worker.test.ts',
      title: 'stops while the store does not say whether it took the ends of as many jobs as there are slots',
    },
  },
  {
    name: 'lease-not-extended',
    mistake: 'A lease is not extended while its handler works.',
    file: 'packages/core/src/queue/worker/lease-renewer.ts',
    text: 'if (!this.#timerSet && !this.#stopped) this.#setTimer();',
    replacement: '',
    caughtBy: {
      file: 'packages/core/src/queue/worker/worker.test.ts',
      title: 'are extended in one call every third, however long the handler takes',
    },
  },
  {
    name: 'lease-extended-once',
    mistake: 'A lease is extended once.',
    file: 'packages/core/src/queue/worker/lease-renewer.ts',
    text: 'if (holders.length === 0) return;\n    this.#setTimer();',
    replacement: 'if (holders.length === 0) return;',
    caughtBy: {
      file: 'packages/core/src/queue/worker/worker.test.ts',
      title: 'are extended in one call every third, however long the handler takes',
    },
  },
  {
    name: 'missed-extension',
    mistake: 'A time to extend that came while an extension was under way is passed over.',
    file: 'packages/core/src/queue/worker/lease-renewer.ts',
    text: 'if (missed) this.#extendAll();',
    replacement: 'void missed;',
    caughtBy: {
      file: 'packages/core/src/queue/worker/worker.test.ts',
      title: 'are extended again at once where the time for it came during an extension',
    },
  },
  {
    name: 'lease-made-shorter',
    mistake: 'A lease that its handler made longer is cut to the usual length.',
    file: 'packages/core/src/queue/worker/lease-renewer.ts',
    text: 'Math.max(this.#options.leaseMs, keptUntilMs - nowMs)',
    replacement: 'Math.max(this.#options.leaseMs, Math.min(keptUntilMs - nowMs, 0))',
    caughtBy: {
      file: 'packages/core/src/queue/worker/worker.test.ts',
      title: 'may be made longer by the handler, and the worker does not shorten them',
    },
  },
  {
    name: 'no-hand-back',
    mistake: 'A closing worker leaves the job of a deaf handler leased.',
    file: 'packages/core/src/queue/worker/worker.ts',
    text: 'await endsWithin(clock, LAST_CALLS_MS, Promise.all([this.#handBackRuns(left), this.#slots.settled()]));',
    replacement: 'void left; void LAST_CALLS_MS;',
    caughtBy: {
      file: 'packages/core/src/queue/worker/worker-close.test.ts',
      title: 'hands back the job of a deaf handler, and ignores what that answers later',
    },
  },
  {
    name: 'claimed-after-close',
    mistake: 'Jobs that a claim brings after the close are run.',
    file: 'packages/core/src/queue/worker/claim-loop.ts',
    text: 'if (stopped.aborted) await handBack(jobs);\n    else for',
    replacement: 'void handBack;\n    for',
    caughtBy: {
      file: 'packages/core/src/queue/worker/worker-close.test.ts',
      title: 'hands back jobs that a claim brings after the close',
    },
  },
  {
    name: 'shutdown-is-failure',
    mistake: 'A handler that stops because its worker closes has failed.',
    file: 'packages/core/src/queue/worker/outcome.ts',
    text: "if (aborted.reason === 'shutdown') return { kind: 'released' };",
    replacement: '',
    caughtBy: {
      file: 'packages/core/src/queue/worker/worker-close.test.ts',
      title: 'aborts the signal at grace and hands back a job that stops for it, uncounted',
    },
  },
  {
    name: 'unrecoverable-retried',
    mistake: 'A job of which its handler says that no attempt can help is tried again.',
    file: 'packages/core/src/queue/worker/outcome.ts',
    text: "next: isUnrecoverable(thrown) ? 'dead' : 'backoff'",
    replacement: "next: isUnrecoverable(thrown) ? 'backoff' : 'backoff'",
    caughtBy: {
      file: 'packages/core/src/queue/worker/worker.test.ts',
      title: 'is dead at once when it says that no attempt can help',
    },
  },
  {
    name: 'listener-kills',
    mistake: 'A listener that throws ends what the worker was about.',
    file: 'packages/core/src/queue/emitter.ts',
    text: '} catch (error) {\n        warn(error);',
    replacement: '} catch (error) {\n        throw error;',
    caughtBy: { file: 'packages/core/src/queue/worker/worker.test.ts', title: 'go on when a listener throws' },
  },
  {
    name: 'end-told-once',
    mistake: 'An end that a failed store did not take is not told again.',
    file: 'packages/core/src/queue/worker/settle-batch.ts',
    text: 'if (!(error instanceof StoreFailedError)) throw error;',
    replacement: 'if (error !== StoreFailedError) throw error;',
    caughtBy: {
      file: 'packages/core/src/queue/worker/worker.test.ts',
      title: 'is told again how a job ended once it is back',
    },
  },
  {
    name: 'acks-too-large-for-one-call',
    mistake: 'What a store takes in one call is not heeded, so it refuses the ends of all jobs in it.',
    file: 'packages/core/src/queue/worker/settle-batch.ts',
    text: 'if (count > 0 && bytes > LIMITS.settleBytesMax) return count;',
    replacement: 'void bytes;',
    caughtBy: {
      file: 'packages/core/src/queue/worker/results.test.ts',
      title: 'of jobs that end at once are all kept, though one call may not carry so many bytes',
    },
  },
  {
    name: 'failing-store-spun-on',
    mistake: 'A store that fails is asked again without a pause.',
    file: 'packages/core/src/queue/delays.ts',
    text: 'FIRST_MS * 2 ** Math.min(failures - 1, 10)',
    replacement: 'FIRST_MS + 0 * failures',
    caughtBy: {
      file: 'packages/core/src/queue/worker/worker.test.ts',
      title: 'is asked again, ever more slowly, until it is back',
    },
  },
  {
    name: 'nan-stored',
    mistake: 'A number that JSON turns into null is stored.',
    file: 'packages/core/src/queue/codecs/json-check.ts',
    text: 'return Number.isFinite(value) ? undefined :',
    replacement: "return typeof value === 'number' ? undefined :",
    caughtBy: { file: 'packages/core/src/queue/codecs/json-codec.test.ts', title: 'NaN' },
  },
];
