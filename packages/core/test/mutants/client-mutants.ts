import type { Mutant } from './mutant.js';

/** Bugs in the client, the host and the protocol between them. */
export const CLIENT_MUTANTS: readonly Mutant[] = [
  {
    name: 'results-mixed-up',
    mistake: "Calls that share a message receive each other's results.",
    file: 'packages/core/src/log-store/client/batching/merged-calls.ts',
    text: 'results[index] = resultAt(next++);',
    replacement: 'results[index] = resultAt(index + 0 * next);',
    caughtBy: {
      file: 'packages/core/test/log-store/client/log-store-client.test.ts',
      title: 'are merged per kind, with lease calls first, and each get their own result',
    },
  },
  {
    name: 'rejected-call-half-sent',
    mistake: 'When a call is rejected for its second job, its first job is still enqueued.',
    file: 'packages/core/src/log-store/client/batching/merged-calls.ts',
    text: 'batching.truncate(count, weight);',
    replacement: 'void [count, weight];',
    caughtBy: {
      file: 'packages/core/test/log-store/client/log-store-client.test.ts',
      title: 'are unaffected when one of them is rejected',
    },
  },
  {
    name: 'query-overtakes-writes',
    mistake: 'A query overtakes earlier calls.',
    file: 'packages/core/src/log-store/client/port-client.ts',
    text: 'this.#waiting.push(single);',
    replacement: 'this.#waiting.unshift(single);',
    caughtBy: {
      file: 'packages/core/test/log-store/client/log-store-client.test.ts',
      title: 'are merged per kind, with lease calls first, and each get their own result',
    },
  },
  {
    name: 'lost-call-reported-rejected',
    mistake: 'A call in flight when the engine is lost is reported as rejected.',
    file: 'packages/core/src/log-store/protocol/store-calls.ts',
    text: "access: 'write', outcomeWhenLost: 'unknown' } as const",
    replacement: "access: 'write', outcomeWhenLost: 'rejected' } as const",
    caughtBy: {
      file: 'packages/core/test/log-store/client/engine-loss.test.ts',
      title: 'fails writes in flight as unknown, and is reopened',
    },
  },
  {
    name: 'lost-call-hangs',
    mistake: 'A call in flight when the engine is lost never settles.',
    file: 'packages/core/src/log-store/client/port-client.ts',
    text: 'for (const pending of this.#sent.takeAll())',
    replacement: 'for (const pending of this.#sent.takeAll().slice(this.#lastCall))',
    caughtBy: {
      file: 'packages/core/test/log-store/client/engine-loss.test.ts',
      title: 'settles every call, including those waiting when the store is closed',
    },
  },
  {
    name: 'close-leaves-calls',
    mistake: 'Closing the store does not reject the calls that wait for a lost engine.',
    file: 'packages/core/src/log-store/client/supervisor/engine-supervisor.ts',
    text: 'this.#options.calls.rejectWaiting(new StoreClosedError());',
    replacement: '',
    caughtBy: {
      file: 'packages/core/test/log-store/client/engine-loss.test.ts',
      title: 'settles every call, including those waiting when the store is closed',
    },
  },
  {
    name: 'reopens-anything',
    mistake: 'A restarted engine is not given the id of the store that was open before.',
    file: 'packages/core/src/log-store/client/engine-connection.ts',
    text: "options.startEngine(this.#storeTag === '' ? undefined : this.#storeTag)",
    replacement: 'options.startEngine(undefined)',
    caughtBy: {
      file: 'packages/core/test/log-store/client/engine-loss.test.ts',
      title: 'is reopened with the previous store tag',
    },
  },
  {
    name: 'corrupt-log-reopened',
    mistake: 'A corrupt log is reopened forever.',
    file: 'packages/core/src/log-store/client/supervisor/engine-supervisor.ts',
    text: 'if (known !== undefined && PERMANENT_ERRORS.has(known.code)) {',
    replacement: 'if (known !== undefined && PERMANENT_ERRORS.size === 0) {',
    caughtBy: {
      file: 'packages/core/test/log-store/client/engine-loss.test.ts',
      title: 'stays failed when its log is corrupt',
    },
  },
  {
    name: 'reopened-without-pause',
    mistake: 'A lost engine is restarted without a growing delay.',
    file: 'packages/core/src/log-store/client/supervisor/engine-supervisor.ts',
    text: 'Math.min(this.#reopenDelayMs * 2, REOPEN_DELAY_MS_MAX)',
    replacement: 'Math.min(this.#reopenDelayMs, REOPEN_DELAY_MS_MAX)',
    caughtBy: {
      file: 'packages/core/test/log-store/client/engine-loss.test.ts',
      title: 'is reopened with backoff, while calls wait ten seconds and are then rejected',
    },
  },
  {
    name: 'aborted-claim-keeps-jobs',
    mistake: 'Jobs leased to an aborted claim stay leased.',
    file: 'packages/core/src/log-store/client/claim-calls.ts',
    text: '? await this.#releaseAborted(jobs) : jobs;',
    replacement: '? [] : jobs;',
    caughtBy: {
      file: 'packages/core/test/log-store/client/log-store-client.test.ts',
      title: 'releases jobs that were leased before the abort arrived',
    },
  },
  {
    name: 'ping-reply-too-early',
    mistake: 'The client replies to a ping before it has run its overdue timers.',
    file: 'packages/core/src/log-store/client/port-client.ts',
    text: 'this.#afterOverdueWork(() => {\n',
    replacement: '((call: () => void) => call())(() => {\n',
    caughtBy: {
      file: 'packages/core/test/log-store/client/log-store-client.test.ts',
      title: 'follows earlier calls, and only then do leases expire',
    },
  },
  {
    name: 'late-job-not-extended',
    mistake: 'A job delayed by a blocked thread starts with a nearly expired lease.',
    file: 'packages/core/src/log-store/client/claim-calls.ts',
    text: 'void this.#extend(jobs);',
    replacement: 'void jobs;',
    caughtBy: {
      file: 'packages/core/test/log-store/client/log-store-client.test.ts',
      title: 'follows the extension of leases that this thread received late',
    },
  },
  {
    name: 'close-keeps-leases',
    mistake: 'Closing the store does not release its leases.',
    file: 'packages/core/src/log-store/host/engine-host.ts',
    text: 'if (!engine.readOnly) engine.releaseOwnLeases();',
    replacement: '',
    caughtBy: {
      file: 'packages/core/test/log-store/client/log-store-client.test.ts',
      title: 'lets earlier calls finish, releases leases, and runs only once',
    },
  },
  {
    name: 'broken-engine-goes-on',
    mistake: 'The engine keeps running after an internal error.',
    file: 'packages/core/src/log-store/host/port-server.ts',
    text: 'if (!(error instanceof HoldfastError)) this.#events.handlerCrashed(error);',
    replacement: 'void HoldfastError;',
    caughtBy: {
      file: 'packages/core/test/log-store/client/engine-loss.test.ts',
      title: 'is restarted when a write throws an internal error',
    },
  },
];
