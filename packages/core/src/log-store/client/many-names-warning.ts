import type { Listeners } from '@holdfast/contract/internal';
import type { ManyNames } from '../engine/engine-calls.js';

/** Turns the first report into a warning, which is a process warning if `warnings` has no listener. */
export function warnOfManyNames(reports: Listeners<ManyNames>, warnings: Listeners<string>): void {
  const stop = reports.add(({ queue, names, examples }) => {
    stop();
    const quoted = examples.map((name) => JSON.stringify(name)).join(', ');
    const message =
      `The jobs in the queue ${JSON.stringify(queue)} have at least ${names} different names, such as ${quoted}. ` +
      "Each name takes several times the memory of a job, on Node's heap. If the names contain an id, give these " +
      'jobs one name and put the id into the payload.';
    if (warnings.size > 0) warnings.emit(message);
    else process.emitWarning(message, { type: 'HoldfastWarning', code: 'MANY_JOB_NAMES' });
  });
}
