import type { Mutant } from './mutant.js';

const WORKER = 'packages/core/src/worker';
const THREAD = 'packages/core/src/runtime/system-renewal-entry.ts';
const THREAD_TESTS = 'packages/core/src/runtime/system-renewal-entry.test.ts';
const GUARD_TESTS = `${WORKER}/leases/lease-guard.test.ts`;
const SUSPECT_TESTS = `${WORKER}/crashes/crash-suspects.test.ts`;

export const LEASE_MUTANTS: readonly Mutant[] = [
  {
    name: 'thread-renews-forever',
    mistake: 'A handler in an endless loop keeps its lease forever.',
    file: THREAD,
    text: 'reports.delete(id);\n    send(',
    replacement: 'send(',
    caughtBy: { file: THREAD_TESTS, title: 'for ten times leaseMs, and then gives up' },
  },
  {
    name: 'thread-stops-after-failure',
    mistake: 'The thread never renews again after one failure.',
    file: THREAD,
    text: 'send(id, { problem });',
    replacement: 'send(id, { problem });\n    return;',
    caughtBy: { file: THREAD_TESTS, title: 'keeps a lease although two renewals fail' },
  },
  {
    name: 'thread-omits-finished-jobs',
    mistake: 'The thread does not renew a job whose ack is pending.',
    file: `${WORKER}/leases/lease-guard.ts`,
    text: 'run.holdsLease',
    replacement: 'run.working',
    caughtBy: { file: GUARD_TESTS, title: 'keeps the lease of a finished job until its outcome is stored' },
  },
  {
    name: 'thread-omits-unread-claim',
    mistake: 'The thread does not renew the jobs of an unread claim.',
    file: `${WORKER}/leases/lease-guard.ts`,
    text: 'claimingSinceMs() ?? atMs',
    replacement: 'atMs',
    caughtBy: { file: GUARD_TESTS, title: 'learns of each lease from its token or from the time of its claim' },
  },
  {
    name: 'failed-renewal-delays-thread',
    mistake: 'A failed renewal is reported to the thread as confirmed.',
    file: `${WORKER}/leases/lease-renewer.ts`,
    text: 'this.#options.onError(error);',
    replacement: 'this.#options.onError(error);\n          this.#options.guard?.renewed(sentAtMs);',
    caughtBy: { file: GUARD_TESTS, title: 'becomes due if renewals fail' },
  },
  {
    name: 'thread-renewal-ignored',
    mistake: 'A job is aborted although the thread has kept its lease.',
    file: `${WORKER}/leases/lease-renewer.ts`,
    text: 'if (guard !== undefined && guard.keptUntilMs > nowMs) return;',
    replacement: '',
    caughtBy: { file: GUARD_TESTS, title: 'keeps a job running although the store rejects a renewal' },
  },
  {
    name: 'suspect-starts-before-releases',
    mistake: 'A suspect starts while the others are still leased.',
    file: `${WORKER}/crashes/crash-suspects.ts`,
    text: 'await endsWithin(clock, leaseMs / 6, Promise.allSettled(calls))',
    replacement: 'void endsWithin(clock, leaseMs / 6, Promise.allSettled(calls))',
    caughtBy: { file: SUSPECT_TESTS, title: 'stores the releases before any job of the claim starts' },
  },
  {
    name: 'released-suspect-blocks-others',
    mistake: 'A suspect that was released unstarted still counts as running.',
    file: `${WORKER}/worker.ts`,
    text: 'this.#suspects.ended(job.token);',
    replacement: '',
    caughtBy: { file: SUSPECT_TESTS, title: 'lets another worker run a suspect whose worker was paused' },
  },
];
