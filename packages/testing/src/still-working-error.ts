import type { LeaseRow } from '@holdfast/contract';

const NAMED_MAX = 5;

/**
 * In a test, handlers or hooks were still running when `drain` reached its `timeoutMs`. If a handler waits for its
 * signal or its timeout, call `advance` instead. If it is only slow, increase `timeoutMs`.
 */
export class StillWorkingError extends Error {
  /** The jobs whose handlers were still running. */
  readonly jobs: readonly LeaseRow[];
  /** The names of the hooks that were still running. */
  readonly hooks: readonly string[];
  /** How long `drain` waited, in real time. */
  readonly timeoutMs: number;

  constructor(jobs: readonly LeaseRow[], timeoutMs: number, hooks: readonly string[] = []) {
    const names = [
      ...jobs.map(({ id, queue, name }) => `${id} (${queue}/${name})`),
      ...hooks.map((name) => `the hook ${name}`),
    ];
    const more = names.length > NAMED_MAX ? ` and ${names.length - NAMED_MAX} more` : '';
    super(
      `Still running after ${timeoutMs} ms: ${names.slice(0, NAMED_MAX).join(', ')}${more}. drain() does not advance the clock. ` +
        'If a handler waits for its signal or timeout, use advance(ms). If it is just slow, increase timeoutMs. ' +
        'If a job enqueues itself, give it a delay or a limit.',
    );
    this.name = 'StillWorkingError';
    this.jobs = jobs;
    this.hooks = hooks;
    this.timeoutMs = timeoutMs;
  }
}
