import { InvalidJobError } from '../../errors.js';
import type { NewJob } from '../../job.js';
import type { JobStore } from '../../job-store.js';
import type { LimitStore } from '../../limit-store.js';
import { supportsLimits } from '../limiting/limits-in-force.js';

/** Rejects the options that a store without limits or `keyHolder` would silently ignore. @throws InvalidJobError */
export function checkLimitSupport(
  store: Partial<LimitStore> & Pick<JobStore, 'keyHolder'>,
  job: NewJob,
  index: number,
): void {
  if ((job.dedupe?.until ?? job.dedupe?.windowMs) !== undefined && store.keyHolder === undefined) {
    throw new InvalidJobError(index, 'dedupe', 'with until or windowMs needs a store that implements keyHolder');
  }
  const option = limitOptionOf(job);
  if (option === undefined || supportsLimits(store)) return;
  const problem = 'needs a store that implements LimitStore, such as the log, PostgreSQL, MySQL or memory store';
  throw new InvalidJobError(index, option, problem);
}

function limitOptionOf({ group, cost, dedupe }: NewJob): string | undefined {
  if (group !== undefined) return 'group';
  if (cost !== undefined) return 'cost';
  return dedupe?.onConflict === 'debounce' ? 'dedupe.onConflict "debounce"' : undefined;
}
