/**
 * A process keeps one entry in the store while it has failing tasks, so that a dashboard in another process can show
 * them. The entry expires at its due time, in case the process ends first.
 */

import type { EntryStore, EntryWrite } from '../../entries.js';
import type { JobStore } from '../../job-store.js';
import type { FailingTask } from '../../store-report.js';
import { realTime } from '../real-time.js';
import { backgroundTasksOf } from './background-tasks.js';

const NAMESPACE = 'holdfast.failures';
const RENEW_MS = 10_000;
const EXPIRY_MS = 3 * RENEW_MS;
const ENTRIES_MAX = 500;

/** An entry holds a JSON array of these. This is a stored format. */
type PublishedFailure = FailingTask & { readonly process: string };

/** Publishes the store's failing tasks until it is closed. Uses no timer or store call while there are none. */
export function publishFailures(store: EntryStore & Pick<JobStore, 'health'>, process: string): void {
  const tasks = backgroundTasksOf(store);
  const key = crypto.randomUUID();
  let timer: ReturnType<typeof setTimeout> | undefined;
  let latest = Promise.resolve();
  const publish = async (): Promise<void> => {
    const { status } = store.health();
    const failures = tasks.failing.map((failure) => ({ ...failure, process }));
    // The write often fails for the same reason as the tasks, which the log and this process's health already report.
    if (status === 'open') await write(store, key, failures).catch(() => {});
    realTime.clearTimeout(timer);
    if (status !== 'closed' && failures.length > 0) timer = realTime.setTimeout(request, RENEW_MS).unref();
  };
  const request = (): void => {
    latest = latest.then(publish);
  };
  tasks.changes.add(request);
}

/** Also deletes expired entries. One that was renewed meanwhile returns with its next renewal. */
async function write(store: EntryStore, key: string, failures: readonly PublishedFailure[]): Promise<void> {
  const { entries, nowMs } = await store.entries({ namespace: NAMESPACE, due: true, limit: ENTRIES_MAX });
  const deletion = (key: string): EntryWrite => ({ namespace: NAMESPACE, key, value: null });
  const expired = entries.map((entry) => entry.key).filter((other) => other !== key);
  const own = { namespace: NAMESPACE, key, value: JSON.stringify(failures), dueAtMs: Math.ceil(nowMs) + EXPIRY_MS };
  await store.commit({ writes: [failures.length === 0 ? deletion(key) : own, ...expired.map(deletion)] });
}

/** Reads the failing tasks that any process has published. */
export async function publishedFailures(store: Partial<EntryStore>): Promise<PublishedFailure[]> {
  if (store.entries === undefined) return [];
  const { entries, nowMs } = await store.entries({ namespace: NAMESPACE, prefix: '', limit: ENTRIES_MAX });
  return entries.flatMap(({ value, dueAtMs = 0 }) =>
    dueAtMs > nowMs ? (JSON.parse(value) as PublishedFailure[]) : [],
  );
}
