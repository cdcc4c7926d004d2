import { InvalidArgumentError } from '../../errors.js';
import type { JobEnding, Selection } from '../../job-selection.js';
import { STORE_LIMITS } from '../bounds.js';
import { checkOneOf } from './calls.js';
import { shortened } from './settling.js';

/** Validates the arguments of `JobStore.endJobs`, given a valid selection. @throws InvalidArgumentError */
export function checkedEnding(jobs: Selection, ending: JobEnding): JobEnding {
  if (!('ids' in jobs) || jobs.ids.length > STORE_LIMITS.pieceJobsMax) {
    throw new InvalidArgumentError('jobs', jobs, `an object with at most ${STORE_LIMITS.pieceJobsMax} ids`);
  }
  checkOneOf('ending.state', ending?.state, ['completed', 'cancelled', 'dead']);
  if (ending.state !== 'dead') return { state: ending.state };
  const errors = jobs.ids.map((id) => {
    const error = ending.errors?.[id];
    if (typeof error?.class === 'string' && typeof error.message === 'string') return [id, shortened(error)];
    throw new InvalidArgumentError(`ending.errors.${id}`, error, 'an object with a class and a message');
  });
  return { state: 'dead', errors: Object.fromEntries(errors) };
}
