/** Turns a store's status, warnings and latest commits into one sentence. The alert rules decide what is a problem. */
import type { AttentionItem, LatencyPoint, StorageReport, StoreHealth } from '@holdfast/contract';
import { formatBytes } from '../../format/number.js';
import { formatDateTime, formatDuration } from '../../format/time.js';
import { layoutText } from '../../layout/layout-text.js';
import { storageText } from './storage-text.js';

const { health: text } = storageText;

/** The period over which the rule `slowSync` judges a store. */
export const RECENT_MS = 60_000;
const SLOW_MS_MIN = 100;
const SLOW_FACTOR = 5;
/** The warnings that contradict "healthy", worst first. */
const DISK_KINDS: readonly AttentionItem['kind'][] = ['lowDisk', 'slowSync', 'unsafeDirectory'];

type Interval = Pick<LatencyPoint, 'count' | 'p50Ms'>;

export interface HealthFacts {
  readonly health: StoreHealth;
  /** Absent if the store cannot respond. */
  readonly report?: StorageReport | undefined;
  /** Absent if they could not be loaded. */
  readonly warnings?: readonly AttentionItem[] | undefined;
  /** How long a typical commit has taken recently. Absent if none was timed. */
  readonly commitMs?: number | undefined;
  readonly slowdown?: { readonly count: number; readonly commitMs: number } | undefined;
}

export interface Statement {
  readonly tone: 'good' | 'neutral' | 'caution' | 'danger';
  readonly sentence: string;
  /** The cause of a problem, or what to do about it. */
  readonly detail?: string | undefined;
}

/** Returns the sentence that leads the page, followed by the other warnings that link to it. */
export function describeHealth(facts: HealthFacts): [Statement, ...Statement[]] {
  const { health, report, warnings = [] } = facts;
  const ofDisk = DISK_KINDS.flatMap((kind) => warnings.filter((item) => kindOf(item) === kind));
  // A full disk is also low on space.
  const problems = ofDisk.filter((item) => health.status !== 'full' || kindOf(item) !== 'lowDisk');
  const [worst, ...others] = [
    ...(health.status === 'open' ? [] : [describeStatus(health.status, facts)]),
    ...problems.map((item) => describeWarning(item, report)),
  ];
  const rest = warnings.filter(
    (item) =>
      item.path === '/storage' &&
      !ofDisk.includes(item) &&
      kindOf(item) !== 'storeNotOpen' &&
      (item.kind !== 'reopened' || worst !== undefined),
  );
  return [worst ?? describeWorking(facts), ...others, ...rest.map((item) => describeWarning(item, report))];
}

/** The median commit, as far as the medians of the intervals tell. */
export function typicalCommitMs(intervals: readonly Interval[]): number | undefined {
  let left = countOf(intervals) / 2;
  for (const { p50Ms, count } of intervals.toSorted((one, other) => one.p50Ms - other.p50Ms)) {
    left -= count;
    if (left <= 0) return p50Ms;
  }
  return undefined;
}

/**
 * The newest commits, if they were much slower than is typical. A slow disk makes too few to move the median.
 * @param intervals Oldest first.
 */
export function slowdownOf(intervals: readonly Interval[], typicalMs = Infinity): HealthFacts['slowdown'] {
  const slowMs = Math.max(SLOW_MS_MIN, SLOW_FACTOR * typicalMs);
  const slow = intervals.slice(intervals.findLastIndex(({ p50Ms }) => p50Ms < slowMs) + 1);
  const commitMs = typicalCommitMs(slow);
  return commitMs === undefined ? undefined : { count: countOf(slow), commitMs };
}

function countOf(intervals: readonly Interval[]): number {
  return intervals.reduce((sum, { count }) => sum + count, 0);
}

function kindOf(item: AttentionItem): AttentionItem['kind'] {
  return item.kind === 'firingAlert' ? item.alertKind : item.kind;
}

function describeStatus(status: StoreHealth['status'], { health, report }: HealthFacts): Statement {
  const { fullSinceMs, heldBytes = 0, bytes = 0 } = report?.diskReserve ?? {};
  const reserve = fullSinceMs && text.reserve(formatDateTime(fullSinceMs), formatBytes(heldBytes), formatBytes(bytes));
  return {
    tone: status === 'opening' ? 'caution' : 'danger',
    sentence: `${layoutText.storeHealth[status]}.`,
    detail: [health.detail, reserve].filter(Boolean).join(' '),
  };
}

function describeWarning(item: AttentionItem, report: StorageReport | undefined): Statement {
  const tone = item.severity === 'critical' ? 'danger' : 'caution';
  const details: Partial<Record<AttentionItem['kind'], string | undefined>> = {
    lowDisk: text.lowDisk,
    slowSync: report?.segments.length === 0 ? text.slowDatabase : text.slowDisk,
    unsafeDirectory: report?.fileSystemWarning,
  };
  return { tone, sentence: item.text, detail: details[item.kind] };
}

function describeWorking({ health, report, warnings, commitMs, slowdown }: HealthFacts): Statement {
  if (report === undefined) return { tone: 'neutral', sentence: `${layoutText.storeHealth.open}.` };
  if (report.kind === 'memory') return { tone: 'neutral', sentence: text.memory(formatBytes(report.bytes)) };
  const isLog = report.segments.length > 0;
  const subject = isLog ? text.disk : (text.databases[report.kind] ?? text.database);
  const isReadOnly = health.asOfMs !== undefined;
  const untimed = isReadOnly ? text.readOnly : text.noCommits;
  const speed = commitMs === undefined ? untimed : text.speed(formatDuration(commitMs));
  const figures = [speed, describeSpace(report)].filter(Boolean).join(', and ');
  const latest = slowdown === undefined ? '' : ` ${text.slowdown(slowdown.count, formatDuration(slowdown.commitMs))}`;
  if (health.reopened > 0) return { tone: 'caution', sentence: text.reopened(health.reopened, figures) + latest };
  if (slowdown !== undefined) return { tone: 'caution', sentence: text.available(subject, figures) + latest };
  return warnings === undefined || commitMs === undefined
    ? { tone: 'neutral', sentence: text.available(subject, figures) }
    : { tone: 'good', sentence: text.healthy(subject, figures) };
}

function describeSpace({ segments, diskFreeBytes, bytes, unknown }: StorageReport): string | undefined {
  if (segments.length > 0) return diskFreeBytes === undefined ? undefined : text.free(formatBytes(diskFreeBytes));
  return unknown?.includes('bytes') ? undefined : text.tables(formatBytes(bytes));
}
