import type { JobDetail, JobStore } from '@holdfast/contract';
import { REDACTION_NAMESPACE as namespace, readPrefix } from '@holdfast/contract/internal';
import { readOr } from '../../errors/error-cause.js';
import { monitoringView } from '../../runtime/monitoring-view.js';
import { REDACTED } from './redact-json.js';
import type { Redaction, RedactionOptions } from './redaction.js';

/** The entry of one dashboard. This is a stored format. */
interface PublishedRules {
  readonly paths: readonly string[];
  /** A `redact` function cannot be stored. */
  readonly hasFunction: boolean;
}

const HIDDEN_JSON = JSON.stringify(REDACTED);

/**
 * Stores the rules of an application's dashboard for the processes that lack its options. They never expire, because
 * the CLI is often used while the application is down.
 * @param key identifies the dashboard, whose earlier rules are replaced
 */
export async function publishRedaction(store: JobStore, key: string, options: RedactionOptions): Promise<void> {
  const rules: PublishedRules = { paths: options.redactPaths ?? [], hasFunction: options.redact !== undefined };
  const value = rules.paths.length > 0 || rules.hasFunction ? JSON.stringify(rules) : null;
  const { entries } = await monitoringView(store).entries({ namespace, keys: [key] });
  if (value !== (entries[0]?.value ?? null)) await store.commit({ writes: [{ namespace, key, value }] });
}

/** Makes `redaction` also hide what any dashboard of the store has published. */
export async function adoptPublishedRedaction(store: JobStore, redaction: Redaction): Promise<void> {
  const all: PublishedRules[] = [];
  for await (const { entries } of readPrefix(monitoringView(store), namespace, '')) {
    all.push(...entries.map(({ value }) => parsed(value)));
  }
  redaction.adopt({
    redactPaths: all.flatMap(({ paths }) => paths),
    ...(all.some(({ hasFunction }) => hasFunction) && { redact: withoutData }),
  });
}

/** An entry that cannot be read hides as much as a function does. */
function parsed(value: string): PublishedRules {
  const rules = readOr<Partial<PublishedRules> | null>(null, () => JSON.parse(value));
  const isValid = Array.isArray(rules?.paths) && rules.paths.every((path) => typeof path === 'string');
  return isValid ? (rules as PublishedRules) : { paths: [], hasFunction: true };
}

/** Stands in for an application's `redact` function, which may hide any of the data. */
function withoutData({ progress: _progress, ...job }: JobDetail): JobDetail {
  return {
    ...job,
    payload: HIDDEN_JSON,
    ...(job.result !== undefined && { result: HIDDEN_JSON }),
    ...(job.headers && { headers: Object.fromEntries(Object.keys(job.headers).map((name) => [name, REDACTED])) }),
    attemptLog: job.attemptLog.map(({ progress: _ofAttempt, ...attempt }) => attempt),
  };
}
