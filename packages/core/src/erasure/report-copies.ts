/** Removes what death notices, the history and alerts quote of erased jobs. */
import type { Entry, JobId, JobStore } from '@holdfast/contract';
import {
  DEATHS_NAMESPACE,
  deathValue,
  eventOfNotice,
  HEARTBEAT_NAMESPACES,
  HISTORY_NAMESPACE,
  jobIdOfDeathCopy,
  parseDeath,
  RECENT_WORK_PREFIX,
} from '@holdfast/contract/internal';
import { rewriteEntries } from './rewrite-entries.js';

const ERASED_TEXT = 'The job that this alert described has been erased.';

/** The parts of a `Tally` and of a `StoredAlert` that name a job. Both types belong to higher layers. */
interface Quoting {
  readonly failure?: { readonly atMs: number; readonly jobId: JobId };
  readonly evidence?: { readonly jobId?: JobId; readonly quotedJobId?: JobId };
}

export async function eraseReportCopies(store: JobStore, erased: ReadonlySet<JobId>): Promise<void> {
  const withoutQuotes = (_key: string, value: Quoting | null): unknown => {
    const { failure, evidence } = value ?? {};
    if (failure && erased.has(failure.jobId))
      return { ...value, failure: { atMs: failure.atMs, jobId: failure.jobId } };
    return erased.has(evidence?.quotedJobId ?? evidence?.jobId ?? '') ? { ...value, text: ERASED_TEXT } : value;
  };
  const rewrite = ({ value }: Entry): string => JSON.stringify(JSON.parse(value), withoutQuotes);
  await rewriteEntries(store, DEATHS_NAMESPACE, '', (entry) => withoutJobs(entry, erased));
  await rewriteEntries(store, HISTORY_NAMESPACE, RECENT_WORK_PREFIX, rewrite);
  await rewriteEntries(store, HEARTBEAT_NAMESPACES.alerts, '', rewrite);
}

function withoutJobs({ key, value }: Entry, erased: ReadonlySet<JobId>): string | null | undefined {
  const copied = jobIdOfDeathCopy(key);
  if (copied !== undefined) return erased.has(copied) ? null : undefined;
  const notice = parseDeath(value);
  if (notice === undefined || !erased.has(notice.job.id)) return undefined;
  if (eventOfNotice(notice) !== undefined) return null;
  // A count of expiries also stands for other jobs.
  const { group: _, ...job } = notice.job;
  return deathValue({ ...notice, job });
}
