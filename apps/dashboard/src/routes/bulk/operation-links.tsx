import type { BulkOperation, JobFilter } from '@holdfast/contract';
import { Link } from 'wouter';
import { isFinished } from '../../api/bulk.js';
import { visibleText } from '../../format/untrusted-text.js';
import { formatInstant } from '../../history/time-range.js';
import { token } from '../jobs/filter/filter-tokens.js';
import { withParams } from '../search-params.js';
import styles from './operation-cards.module.css';

/** A filter takes only one ID, so each job of a small selection has its own link. */
const LINKED_IDS_MAX = 5;
/** The application's clock times an operation, and a database's clock times its jobs. */
const CLOCK_MARGIN_MS = 1_000;

const text = {
  jobs: (queue: string | undefined) => (queue === undefined ? 'Jobs' : `Jobs in ${visibleText(queue)}`),
  cancelled: 'cancelled at that time',
  changed: 'changed since then',
  older: 'enqueued before then',
  hint: 'The list can also include jobs that this action did not change.',
} as const;

/** Links to the jobs of a finished operation, unless it deleted them or changed none. */
export function OperationLinks({ operation }: { readonly operation: BulkOperation }) {
  const { act, done, selection } = operation;
  if (!isFinished(operation) || done === 0 || act.kind === 'remove') return null;
  if ('ids' in selection && selection.ids.length <= LINKED_IDS_MAX) {
    return (
      <p className={styles.links}>
        {[...new Set(selection.ids)].map((id) => (
          <Link key={id} href={`/jobs${withParams('', { job: id })}`}>
            {visibleText(id)}
          </Link>
        ))}
      </p>
    );
  }
  const { label, state, changed } = traceOf(operation);
  const filter = 'filter' in selection ? selection.filter : {};
  const queue = act.kind === 'transfer' ? act.queue : filter.queue;
  const terms = [...lastingTerms(filter, act.kind), ...(changed === undefined ? [] : [`changed:${changed}`])];
  if (terms.length === 0 && queue === undefined && filter.name === undefined) return null;
  const { enqueuedFromMs, enqueuedBeforeMs = Number.POSITIVE_INFINITY } = filter;
  const from = enqueuedFromMs === undefined ? '' : formatInstant(enqueuedFromMs);
  const before = formatInstant(Math.min(enqueuedBeforeMs, justAfter(operation.createdAtMs)));
  const q = [...terms, `enqueued:${from}..${before}`].join(' ');
  return (
    <p className={styles.links}>
      <Link href={`/jobs${withParams('', { state, queue, name: filter.name, q })}`} title={text.hint}>
        {text.jobs(queue)} {label}
      </Link>
    </p>
  );
}

/** An operation does not record which jobs it changed, so they are found by what its action leaves on them. */
function traceOf({ act, startsAtMs, endedAtMs }: BulkOperation): { label: string; state?: string; changed?: string } {
  // These actions do not count as a change of the job.
  if (act.kind === 'transfer' || act.kind === 'reprioritise') return { label: text.older };
  const since = `${formatInstant(Math.floor((startsAtMs - CLOCK_MARGIN_MS) / 1_000) * 1_000)}..`;
  // A job that runs changes again, so its period has no end.
  if (act.kind !== 'cancel' && act.kind !== 'drain') return { label: text.changed, changed: since };
  const until = endedAtMs === undefined ? '' : formatInstant(justAfter(endedAtMs));
  return { label: text.cancelled, state: 'cancelled', changed: since + until };
}

function justAfter(atMs: number): number {
  return Math.ceil((atMs + CLOCK_MARGIN_MS) / 1_000) * 1_000;
}

/** The conditions that a job still meets afterwards, unlike those on its state, step, error or last attempt. */
function lastingTerms({ group, flow, schedule, key, id, payload }: JobFilter, kind: BulkOperation['act']['kind']) {
  const values = {
    ...{ group, flow, schedule, id },
    // A job that is moved releases its key.
    ...(kind !== 'transfer' && { key }),
    // The API accepts paths that cannot be written in a search.
    ...(payload !== undefined && !/[\s:="]/.test(payload.path) && { [`payload.${payload.path}`]: payload.value }),
  };
  return Object.entries(values).flatMap(([name, value]) => (value ? [token(name, value)] : []));
}
