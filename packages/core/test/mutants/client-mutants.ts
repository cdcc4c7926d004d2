import type { Mutant } from './mutant.js';

/** Between the application's thread and the engine's. */
export const CLIENT_MUTANTS: readonly Mutant[] = [
  {
    name: 'answers-mixed-up',
    mistake: 'Calls that crossed together get the answers of each other.',
    file: 'packages/core/src/client/batching/merged-calls.ts',
    text: 'results[index] = resultAt(next++);',
    replacement: 'results[index] = resultAt(index + 0 * next);',
    caughtBy: {
      file: 'packages/core/test/client/log-store-client.test.ts',
      title: 'are merged per kind, with lease calls first, and each get their own result',
    },
  },
  {
    name: 'refused-call-half-sent',
    mistake: 'Of a call that is refused for its second job, the first one is enqueued.',
    file: 'packages/core/src/client/batching/merged-calls.ts',
    text: 'batching.cutTo(count, weight);',
    replacement: 'void [count, weight];',
    caughtBy: {
      file: 'packages/core/test/client/log-store-client.test.ts',
      title: 'are unaffected when one of them is rejected',
    },
  },
  {
    name: 'settling-after-questions',
    mistake: 'A question overtakes the calls that were made before it.',
    file: 'packages/core/src/client/port-client.ts',
    text: 'this.#waiting.push(single);',
    replacement: 'this.#waiting.unshift(single);',
    caughtBy: {
      file: 'packages/core/test/client/log-store-client.test.ts',
      title: 'are merged per kind, with lease calls first, and each get their own result',
    },
  },
  {
    name: 'lost-call-told-as-rejected',
    mistake: 'A call that was under way when the engine was lost is told as not applied.',
    file: 'packages/core/src/client/batching/merged-calls.ts',
    text: "outcomeWhenLost: 'unknown',",
    replacement: "outcomeWhenLost: 'rejected',",
    caughtBy: {
      file: 'packages/core/test/client/engine-loss.test.ts',
      title: 'fails writes in flight as unknown, and is reopened',
    },
  },
  {
    name: 'lost-call-unanswered',
    mistake: 'A call that was under way when the engine was lost is never answered.',
    file: 'packages/core/src/client/port-client.ts',
    text: 'for (const pending of this.#sent.takeAll())',
    replacement: 'for (const pending of this.#sent.takeAll().slice(this.#lastCall))',
    caughtBy: {
      file: 'packages/core/test/client/engine-loss.test.ts',
      title: 'settles every call, including those waiting when the store is closed',
    },
  },
  {
    name: 'close-leaves-calls',
    mistake: 'Calls that wait for a lost engine are not answered when the store is closed.',
    file: 'packages/core/src/client/supervisor/engine-supervisor.ts',
    text: 'this.#options.calls.rejectWaiting(new StoreClosedError());',
    replacement: '',
    caughtBy: {
      file: 'packages/core/test/client/engine-loss.test.ts',
      title: 'settles every call, including those waiting when the store is closed',
    },
  },
  {
    name: 'reopens-anything',
    mistake: 'The engine is not told which store it had open before.',
    file: 'packages/core/src/client/log-store-client.ts',
    text: "options.startEngine(this.#storeTag === '' ? undefined : this.#storeTag)",
    replacement: 'options.startEngine(undefined)',
    caughtBy: {
      file: 'packages/core/test/client/engine-loss.test.ts',
      title: 'is reopened with the previous store tag',
    },
  },
  {
    name: 'damage-tried-again',
    mistake: 'A damaged log is opened again and again.',
    file: 'packages/core/src/client/supervisor/engine-supervisor.ts',
    text: 'if (known !== undefined && LASTING.has(known.code)) {',
    replacement: 'if (known !== undefined && LASTING.size === 0) {',
    caughtBy: { file: 'packages/core/test/client/engine-loss.test.ts', title: 'stays failed when its log is corrupt' },
  },
  {
    name: 'reopened-without-pause',
    mistake: 'A lost engine is opened again at full speed.',
    file: 'packages/core/src/client/supervisor/engine-supervisor.ts',
    text: 'Math.min(this.#reopenDelayMs * 2, REOPEN_DELAY_MS_MAX)',
    replacement: 'Math.min(this.#reopenDelayMs, REOPEN_DELAY_MS_MAX)',
    caughtBy: {
      file: 'packages/core/test/client/engine-loss.test.ts',
      title: 'is reopened with backoff, while calls wait ten seconds and are then rejected',
    },
  },
  {
    name: 'aborted-claim-keeps-jobs',
    mistake: 'Jobs that were leased to a claim after its abort stay leased.',
    file: 'packages/core/src/client/log-store-client.ts',
    text: 'return signal?.aborted ? await this.#handBack(jobs) : jobs;',
    replacement: 'return signal?.aborted ? [] : jobs;',
    caughtBy: {
      file: 'packages/core/test/client/log-store-client.test.ts',
      title: 'releases jobs that were leased before the abort arrived',
    },
  },
  {
    name: 'alive-too-soon',
    mistake: 'The application is said to be alive before it has done what it was late for.',
    file: 'packages/core/src/client/port-client.ts',
    text: 'this.#afterOverdueWork(() => {\n',
    replacement: '((call: () => void) => call())(() => {\n',
    caughtBy: {
      file: 'packages/core/test/client/log-store-client.test.ts',
      title: 'follows earlier calls, and only then do leases expire',
    },
  },
  {
    name: 'late-job-not-extended',
    mistake: 'A job that lay in a blocked thread for most of its lease starts with what is left of it.',
    file: 'packages/core/src/client/log-store-client.ts',
    text: 'if (late) this.#extends',
    replacement: 'if (late && jobs.length === 0) this.#extends',
    caughtBy: {
      file: 'packages/core/test/client/log-store-client.test.ts',
      title: 'follows the extension of leases that this thread received late',
    },
  },
  {
    name: 'close-keeps-leases',
    mistake: 'Jobs that are leased when the store is closed wait for the end of their leases.',
    file: 'packages/core/src/host/engine-host.ts',
    text: 'handBackLeases(engine);',
    replacement: 'void handBackLeases;',
    caughtBy: {
      file: 'packages/core/test/client/log-store-client.test.ts',
      title: 'lets earlier calls finish, releases leases, and runs only once',
    },
  },
  {
    name: 'broken-engine-goes-on',
    mistake: 'An engine that met an error of its own goes on.',
    file: 'packages/core/src/host/port-server.ts',
    text: 'if (!(error instanceof HoldfastError)) this.#events.broke(error);',
    replacement: 'void HoldfastError;',
    caughtBy: {
      file: 'packages/core/test/client/engine-loss.test.ts',
      title: 'is restarted when a write throws an internal error',
    },
  },
];
