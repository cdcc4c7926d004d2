import type { DiskReserveReport, StorageReport, StorageResponse, StoreHealth } from '@holdfast/contract';
import type { ReactNode } from 'react';
import { Stat, StatGroup } from '../../components/data/stat.js';
import { VisibleText } from '../../components/text/visible-text.js';
import { formatBytes, formatCount, formatRate } from '../../format/number.js';
import { formatDuration } from '../../format/time.js';
import { describeRange } from '../../history/time-range.js';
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
      <SyncStats metrics={metrics} />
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

/** Covers the time range or, with history turned off, the latest interval. */
function SyncStats({ metrics }: Pick<StorageResponse, 'metrics'>) {
  const history = useHistory().data;
  const { range } = useTimeRange();
  const isOff = history?.recording === false;
  const sync = isOff ? metrics.syncLatency.at(-1) : history?.totals.sync;
  const note = isOff ? storageText.lastInterval(metrics.stepMs) : describeRange(range);
  return (
    <>
      <Stat label={stats.p50} value={duration(sync?.p50Ms)} note={note} />
      <Stat label={stats.p99} value={duration(sync?.p99Ms)} note={note} />
      <Stat label={stats.max} value={duration(sync?.maxMs)} note={note} />
    </>
  );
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
