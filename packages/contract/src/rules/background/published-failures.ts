/**
 * A process keeps one entry in the store while it has failing tasks, so that a dashboard in another process can show
 * them. The entry expires at its due time, in case the process ends first.
 */

import type { JobStore } from '../../job-store.js';
import type { FailingTask } from '../../store-report.js';
import { expireEntries } from '../expire-entries.js';
import { storeTime } from '../read-entries.js';
import { realTime } from '../real-time.js';
import { SerialQueue } from '../serial-queue.js';
import { backgroundTasksOf } from './background-tasks.js';
import { HEARTBEATS, isRenewed } from './heartbeats.js';

const NAMESPACE = 'holdfast.failures';
const HEARTBEAT = HEARTBEATS.process;
const ENTRIES_MAX = 500;

/** An entry holds a JSON array of these. This is a stored format. */
type PublishedFailure = FailingTask & { readonly process: string };

/** Publishes the store's failing tasks until it is closed. Uses no timer or store call while there are none. */
export function publishFailures(store: JobStore, process: string): void {
  const tasks = backgroundTasksOf(store);
  const key = crypto.randomUUID();
  let timer: ReturnType<typeof setTimeout> | undefined;
  const writes = new SerialQueue();
  const publish = async (): Promise<void> => {
    const { status } = store.health();
    const failures = tasks.failing.map((failure) => ({ ...failure, process }));
    // The write often fails for the same reason as the tasks, which the log and this process's health already report.
    if (status === 'open') await write(store, key, failures).catch(() => {});
    realTime.clearTimeout(timer);
    if (status !== 'closed' && failures.length > 0) timer = realTime.setTimeout(request, HEARTBEAT.renewalMs).unref();
  };
  const request = (): void => void writes.take(publish);
  tasks.changes.add(request);
}

async function write(store: JobStore, key: string, failures: readonly PublishedFailure[]): Promise<void> {
  const dueAtMs = Math.ceil(await storeTime(store)) + HEARTBEAT.timeoutMs;
  const contents = failures.length === 0 ? { value: null } : { value: JSON.stringify(failures), dueAtMs };
  await store.commit({ writes: [{ namespace: NAMESPACE, key, ...contents }] });
  await expireEntries(store, NAMESPACE);
}

/** Reads the failing tasks that any process has published. */
export async function publishedFailures(store: JobStore): Promise<PublishedFailure[]> {
  const { entries, nowMs } = await store.entries({ namespace: NAMESPACE, prefix: '', limit: ENTRIES_MAX });
  return entries.flatMap((entry) =>
    isRenewed(HEARTBEAT, entry, nowMs) ? (JSON.parse(entry.value) as PublishedFailure[]) : [],
  );
}
