import type { DiskReserveReport, StorageReport, StorageResponse, StoreHealth } from '@holdfast/contract';
import type { ReactNode } from 'react';
import { Stat, StatGroup } from '../../components/data/stat.js';
import { VisibleText } from '../../components/text/visible-text.js';
import { formatBytes, formatCount, formatRate } from '../../format/number.js';
import { formatDuration } from '../../format/time.js';
import { describeRange, isZoomed } from '../../history/time-range.js';
import { useHistory } from '../../history/use-history.js';
import { useTimeRange } from '../../history/use-time-range.js';
import { useFreshness } from '../../live/freshness.js';
import { storageText } from './storage-text.js';

const { stats } = storageText;

export function StorageStats({ response }: { readonly response: StorageResponse }) {
  const { health, report, metrics } = response;
  const dimmed = useFreshness().kind === 'stale';
  return (
    <StatGroup columns="four" dimmed={dimmed}>
      <HealthStat health={health} reserve={report.diskReserve} />
      <SyncStats subject={stats.sync} measured={metrics.syncLatency.at(-1)} />
      <CommitStats response={response} />
      <Stat
        label={stats.bytes}
        value={formatBytes(report.bytes)}
        note={liveNote(report) ?? storageText.segmentCount(report.segments.length)}
      />
      <Stat
        label={stats.free}
        value={report.diskFreeBytes === undefined ? storageText.unknown : formatBytes(report.diskFreeBytes)}
        note={<VisibleText text={report.location} />}
        tone={report.diskReserve?.fullSinceMs === undefined ? undefined : 'danger'}
      />
    </StatGroup>
  );
}

interface HealthStatProps {
  readonly health: StoreHealth;
  readonly reserve?: DiskReserveReport | undefined;
}

export function HealthStat({ health: { status, reopened }, reserve }: HealthStatProps) {
  const isWrong = status === 'failed' || status === 'full';
  return (
    <Stat
      label={stats.health}
      value={storageText.health[status]}
      note={(status === 'full' ? fullNote(reserve) : undefined) ?? storageText.reopened(reopened)}
      tone={isWrong ? 'danger' : status === 'open' ? undefined : 'caution'}
    />
  );
}

function fullNote(reserve: DiskReserveReport | undefined): ReactNode {
  if (reserve?.fullSinceMs === undefined) return undefined;
  return (
    <>
      {storageText.fullSince(reserve.fullSinceMs)} <br />
      {storageText.reserveLeft(reserve)}
    </>
  );
}

interface SyncStatsProps {
  readonly subject: string;
  /** The store's own latest interval. Default: the latest one in the history. */
  readonly measured?: StorageResponse['metrics']['syncLatency'][number] | undefined;
}

/**
 * Leads with the latest interval, because an hour of fast syncs would hide a disk that has just become slow. A zoomed
 * range shows only its own figures.
 */
export function SyncStats({ subject, measured }: SyncStatsProps) {
  const history = useHistory().data;
  const { range } = useTimeRange();
  const recorded = history?.points.findLast((point) => point?.sync)?.sync;
  const latest = isZoomed(range) ? undefined : (measured ?? recorded);
  const overall = history?.recording ? history.totals.sync : undefined;
  return (['p50', 'p99', 'max'] as const).map((name) => {
    const key = `${name}Ms` as const;
    const label = `${subject} ${name}`;
    const ofRange = duration(overall?.[key]);
    if (latest === undefined) return <Stat key={name} label={label} value={ofRange} note={describeRange(range)} />;
    const note = overall && `${describeRange(range)}: ${ofRange}`;
    return <Stat key={name} label={storageText.latestOf(label)} value={duration(latest[key])} note={note} />;
  });
}

function CommitStats({ response }: { readonly response: StorageResponse }) {
  const { commits, stepMs } = response.metrics;
  const total = commits.reduce((sum, point) => sum + point.commits, 0);
  const records = commits.reduce((sum, point) => sum + point.records, 0);
  const latest = commits.at(-1);
  return (
    <>
      <Stat
        label={stats.records}
        value={total === 0 ? storageText.noData : formatRate(records / total)}
        note={windowNote(commits, stepMs)}
      />
      <Stat
        label={stats.commits}
        value={
          latest === undefined
            ? storageText.noData
            : `${formatRate(latest.commits / (stepMs / 1_000))} ${storageText.perSecond}`
        }
        note={
          latest === undefined ? undefined : `${formatCount(latest.commits)} in the ${storageText.lastInterval(stepMs)}`
        }
      />
    </>
  );
}

/** How much of the log is live, or `undefined` if the store does not track it. */
function liveNote({ segments, bytes }: StorageReport): string | undefined {
  const known = segments.flatMap((segment) => segment.liveBytes ?? []);
  if (known.length !== segments.length) return undefined;
  return storageText.liveTotal(
    known.reduce((sum, live) => sum + live, 0),
    bytes,
  );
}

/** Describes the time range that the points cover. */
function windowNote(points: readonly { readonly atMs: number }[], stepMs: number): string | undefined {
  const [first] = points;
  const last = points.at(-1);
  return first === undefined || last === undefined ? undefined : storageText.window(last.atMs - first.atMs + stepMs);
}

function duration(ms: number | undefined): string {
  return ms === undefined ? storageText.noData : formatDuration(ms);
}
