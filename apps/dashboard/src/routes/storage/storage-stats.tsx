import type { DiskReserveReport, StorageReport, StorageResponse, StoreHealth } from '@holdfast/contract';
import type { ReactNode } from 'react';
import { Stat, StatGroup } from '../../components/data/stat.js';
import { VisibleText } from '../../components/text/visible-text.js';
import { formatBytes, formatCount, formatRate } from '../../format/number.js';
import { formatDuration } from '../../format/time.js';
import { useFreshness } from '../../live/freshness.js';
import { storageText } from './storage-text.js';

const { stats } = storageText;

/** Percentiles come from the latest interval only, because they cannot be averaged across intervals. */
export function StorageStats({ response }: { readonly response: StorageResponse }) {
  const { health, report, metrics } = response;
  const dimmed = useFreshness().kind === 'stale';
  const latest = metrics.syncLatency.at(-1);
  const last = latest === undefined ? undefined : storageText.lastInterval(metrics.stepMs);
  return (
    <StatGroup columns="four" dimmed={dimmed}>
      <HealthStat health={health} reserve={report.diskReserve} />
      <Stat label={stats.p50} value={duration(latest?.p50Ms)} note={last} />
      <Stat label={stats.p99} value={duration(latest?.p99Ms)} note={last} />
      <Stat
        label={stats.max}
        value={duration(largest(metrics.syncLatency))}
        note={windowNote(metrics.syncLatency, metrics.stepMs)}
      />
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

function largest(points: readonly { readonly maxMs: number }[]): number | undefined {
  return points.length === 0 ? undefined : Math.max(...points.map((point) => point.maxMs));
}

function duration(ms: number | undefined): string {
  return ms === undefined ? storageText.noData : formatDuration(ms);
}
