import type { AttentionItem, GroupsResponse, HistoryDurations, JobStore, LostLease } from '@holdfast/contract';
import { formatDuration, histogramPercentile, mergedHistogram } from '@holdfast/contract/internal';
import type { Operator } from '@holdfast/core/internal/operator';
import type { CommandContext } from '../command-context.js';
import { EXIT, type ExitCode } from '../exit-code.js';
import { operatorOn } from '../operator-actions.js';
import { unlessOwnerFails } from '../source/application-store.js';
import type { StoreCommand } from '../source/run-on-store.js';
import { counted, countText } from '../terminal/format.js';
import type { Output } from '../terminal/output.js';
import { type Column, tableLines } from '../terminal/table.js';
import { errorText, timeText } from './job-text.js';
import { commandFor, commandLine, type Place } from './problem-command.js';

/** As on the Overview, whose problem about expired leases lasts an hour. */
const LEASES_MS = 3_600_000;
/** A longer time would dilute a slowdown that has just begun. */
const SYNCS_MS = 900_000;
const ROWS_MAX = 10;
const GROUPS_PER_QUEUE_MAX = 50;
const TONES = { critical: 'bad', warning: 'warning', notice: undefined } as const;
const NO_PROBLEMS = { critical: 0, warning: 0 };

type Counts = Readonly<typeof NO_PROBLEMS>;
type Problem = AttentionItem & { readonly command: string | undefined };

interface RetryingQueue {
  readonly queue: string;
  readonly retrying: number;
  readonly ready: number;
}

/** An ordered group whose first job is failing. */
type BlockedGroup = { readonly queue: string } & Required<
  Pick<GroupsResponse['groups'][number], 'group' | 'waiting' | 'failing'>
>;

const RETRYING_COLUMNS: readonly Column<RetryingQueue>[] = [
  { title: 'QUEUE', text: ({ queue }) => queue },
  { title: 'RETRYING', alignRight: true, text: ({ retrying }) => countText(retrying) },
  { title: 'READY', alignRight: true, text: ({ ready }) => countText(ready) },
];

const GROUP_COLUMNS: readonly Column<BlockedGroup>[] = [
  { title: 'QUEUE', text: ({ queue }) => queue },
  { title: 'GROUP', text: ({ group }) => group },
  { title: 'QUEUED', alignRight: true, text: ({ waiting }) => countText(waiting) },
  { title: 'FAILING JOB', text: ({ failing }) => failing.id },
  { title: 'ERROR', text: ({ failing }) => errorText(failing.error) },
];

const LEASE_COLUMNS: readonly Column<LostLease>[] = [
  { title: 'LOST', text: ({ atMs }) => timeText(atMs) },
  { title: 'JOB', text: ({ id }) => id },
  { title: 'QUEUE', text: ({ queue }) => queue },
  { title: 'NAME', text: ({ name }) => name },
  { title: 'WORKER', text: ({ worker }) => worker },
  { title: 'CAUSE', text: ({ cause }) => (cause === 'processEnded' ? 'process ended' : 'lease expired') },
  { title: 'THEN', text: ({ then }) => (then === 'dead' ? 'died' : 'retried') },
];

/** Prints the problems of the dashboard's Overview, and the facts that explain an outage. */
export async function status(
  command: StoreCommand<'status'>,
  store: JobStore,
  context: CommandContext,
  connectionError?: string,
): Promise<ExitCode> {
  const { critical, warning } = await unlessOwnerFails(store, () => printStatus(command, store, context));
  if (critical > 0) return EXIT.critical;
  // The application may be frozen, which only a connection would have shown.
  return warning > 0 || connectionError !== undefined ? EXIT.warning : EXIT.ok;
}

async function printStatus(command: StoreCommand<'status'>, store: JobStore, context: CommandContext): Promise<Counts> {
  const { out, now } = context;
  const operator = await operatorOn(store, context);
  const { views } = operator;
  const { items, total, problems: counts = NO_PROBLEMS, workersUnknown } = await operator.warnings.listAll();
  const problems = items.map((item) => ({ ...item, command: commandFor(item.path, command) }));
  const retrying = await retryingQueues(operator);
  const blockedGroups = await blockedGroupsIn(operator, retrying.slice(0, ROWS_MAX));
  const { expiries: lostLeases } = await views.leases.lost({ fromMs: now() - LEASES_MS });
  const syncLatency = await recentSyncs(operator, now() - SYNCS_MS);
  const omitted = total - items.length;
  if (command.json)
    out.jsonLines({ ...counts, problems, omitted, workersUnknown, retrying, blockedGroups, lostLeases, syncLatency });
  else {
    printProblems(out, problems, counts, { omitted, workersUnknown });
    printRetrying(out, retrying, command);
    if (blockedGroups.length > 0)
      printSection(out, 'Ordered groups behind a failing job:', GROUP_COLUMNS, blockedGroups);
    printSection(out, `Lost leases in the last hour: ${countText(lostLeases.length)}`, LEASE_COLUMNS, lostLeases);
    printSyncs(out, syncLatency, store.capabilities.kind === 'log' ? 'fsync' : 'commit');
  }
  return counts;
}

async function retryingQueues({ views }: Operator): Promise<RetryingQueue[]> {
  const { queues } = (await views.queues.shared()).shown;
  return queues
    .filter(({ retrying }) => retrying > 0)
    .map(({ name, retrying, counts }) => ({ queue: name, retrying, ready: counts.ready }))
    .sort((one, other) => other.retrying - one.retrying);
}

/** The problem about a failing name does not say which groups wait for its jobs. */
async function blockedGroupsIn({ views }: Operator, queues: readonly RetryingQueue[]): Promise<BlockedGroup[]> {
  const blocked: BlockedGroup[] = [];
  for (const { queue } of queues) {
    const { groups } = await views.limits.list({ queue, limit: GROUPS_PER_QUEUE_MAX }, { heldByFailingJob: true });
    for (const { group, waiting, failing } of groups) if (failing) blocked.push({ queue, group, waiting, failing });
  }
  return blocked.sort((one, other) => other.waiting - one.waiting);
}

/** A running log measures its syncs even if no process records history. */
async function recentSyncs({ store, views }: Operator, fromMs: number): Promise<HistoryDurations | null> {
  const { sync } = (await views.history.series({ fromMs })).totals;
  if (sync !== undefined) return sync;
  const { points = [] } = (await store.histograms?.({ name: 'sync', stepMs: 10_000, fromMs })) ?? {};
  if (points.length === 0) return null;
  const histogram = mergedHistogram(points);
  const at = (percentile: number): number => (histogramPercentile(histogram, percentile) ?? 0) / 1000;
  return { count: histogram.count, p50Ms: at(50), p95Ms: at(95), p99Ms: at(99), maxMs: histogram.max / 1000 };
}

function printProblems(
  out: Output,
  problems: readonly Problem[],
  { critical, warning }: Counts,
  { omitted, workersUnknown }: { readonly omitted: number; readonly workersUnknown: true | undefined },
): void {
  if (critical + warning > 0) out.line(`Problems: ${countText(critical)} critical, ${counted(warning, 'warning')}`);
  else if (problems.length > 0) out.line('Problems: only notices, which raise no alert');
  else if (workersUnknown) out.line("The log's files show no problem.");
  else out.line('Nothing needs attention.', 'good');
  for (const problem of problems.filter(({ partOf }) => !problems.some(({ id }) => id === partOf))) {
    const { severity = 'notice' } = problem;
    for (const each of [problem, ...problems.filter(({ partOf }) => partOf === problem.id)]) {
      const label = each === problem ? severity : 'related';
      out.line(`  ${label.padEnd(10)}${problemText(each)}`, each === problem ? TONES[severity] : undefined);
      if (each.beganAtMs !== undefined) out.line(`${' '.repeat(12)}Began at ${timeText(each.beganAtMs)}`);
      if (each.command !== undefined) out.line(`${' '.repeat(12)}${each.command}`);
    }
  }
  if (omitted > 0) out.line(`  ${countText(omitted)} more not shown.`);
  if (workersUnknown) out.line('Not checked: whether the application and its workers respond.', 'warning');
}

/** The summary has a real error, where the text has placeholders. */
function problemText(problem: Problem): string {
  const { text, summary } = problem;
  if (problem.kind === 'storeNotOpen' && problem.detail) return `${text} ${problem.detail}`;
  if (summary?.error === undefined) return text;
  const { class: errorClass, message } = summary.error;
  return `${summary.impact}. ${errorClass}${message && `: ${message}`}`;
}

function printRetrying(out: Output, queues: readonly RetryingQueue[], place: Place): void {
  const total = queues.reduce((sum, { retrying }) => sum + retrying, 0);
  printSection(out, `Retrying jobs: ${countText(total)}`, RETRYING_COLUMNS, queues);
  if (total > 0) out.line(`  ${commandLine(place, ['jobs'], ['--by-error'])}`);
}

function printSection<Row>(out: Output, title: string, columns: readonly Column<Row>[], rows: readonly Row[]): void {
  out.line();
  out.line(title);
  if (rows.length > 0) for (const line of tableLines(columns, rows.slice(0, ROWS_MAX))) out.line(`  ${line}`);
  if (rows.length > ROWS_MAX) out.line('  Use --json to see more.');
}

function printSyncs(out: Output, syncs: HistoryDurations | null, operation: 'fsync' | 'commit'): void {
  const figures =
    syncs &&
    `median ${formatDuration(syncs.p50Ms)}, p99 ${formatDuration(syncs.p99Ms)}, max ${formatDuration(syncs.maxMs)}`;
  out.line();
  out.line(`Latency of ${operation}s in the last 15 minutes: ${figures ?? 'none recorded'}`);
}
