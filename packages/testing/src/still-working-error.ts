import type { LeaseRow } from '@holdfast/contract';

const NAMED_MAX = 5;

/** `drain` gave up: handlers or hooks are at work that do not end. */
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
      `After ${timeoutMs} ms work still goes on: ${names.slice(0, NAMED_MAX).join(', ')}${more}. While drain() runs, no time passes for jobs: ` +
        'a handler that waits for its signal or its timeout needs advance(ms); one that is only slow, a larger timeoutMs; ' +
        'a job that enqueues itself, a delay or an end.',
    );
    this.name = 'StillWorkingError';
    this.jobs = jobs;
    this.hooks = hooks;
    this.timeoutMs = timeoutMs;
  }
}
