import type { LeaseRow } from '@holdfast/contract';

const NAMED_MAX = 5;

/** `drain` timed out while handlers or hooks were still running. */
export class StillWorkingError extends Error {
  readonly jobs: readonly LeaseRow[];
  readonly hooks: readonly string[];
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
