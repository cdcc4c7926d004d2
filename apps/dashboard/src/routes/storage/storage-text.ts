import type { CompactionReport, DiskReserveReport, RecoveryReport, SegmentReport } from '@holdfast/contract';
import { formatBytes, formatCount, formatNoun } from '../../format/number.js';
import { formatAge, formatDateTime, formatDuration } from '../../format/time.js';

export const storageText = {
  title: 'Storage',
  loading: 'Loading storage details',
  backup: {
    title: 'Backup',
    failing: 'The backup is failing',
    to: 'Location',
    latest: 'Up to date as of',
    oldest: 'Can be restored back to',
    notYet: 'No copy yet',
  },
  unsafeFileSystem: 'Jobs can be lost on this file system',
  advice: {
    slowSync:
      'Check the load on the disk, and whether its volume has reached its limit of operations per second. With a database, also check its load and the network.',
    lowDisk: 'Free some space or shorten the retention. A full disk rejects new jobs.',
  },
  latestOf: (label: string) => `${label}, latest`,
  stats: {
    kind: 'Store type',
    health: 'Status',
    sync: 'fsync',
    commit: 'Commit',
    records: 'Records per commit',
    commits: 'Commits',
    size: 'Size',
    bytes: 'Size on disk',
    free: 'Free disk space',
  },
  lastInterval: (ms: number) => `last ${formatDuration(ms)}`,
  window: (ms: number) => `last ${formatAge(ms)}`,
  unknown: 'Unknown',
  sizeUnknown: 'The database did not report the size of its tables.',
  kinds: { postgres: 'PostgreSQL', mysql: 'MySQL', mariadb: 'MariaDB', memory: 'Memory' } as Readonly<
    Record<string, string>
  >,
  memoryNote: 'This store keeps jobs in memory. They are lost when the process exits.',
  noData: '–',
  perSecond: '/s',
  health: { open: 'Open', full: 'Disk full', opening: 'Opening', failed: 'Failed', closed: 'Closed' },
  reopened: (times: number) => (times === 0 ? 'never reopened' : `reopened ${formatNoun(times, 'time')}`),
  latency: {
    title: 'Commit latency',
    note: 'How long the store took to confirm a commit.',
    p50: 'p50',
    p99: 'p99',
    max: 'max',
    samples: 'samples',
    notStored: 'Kept for 24 hours, or until the store is closed.',
    summary: (title: string, rangeName: string, max: string | undefined) =>
      `${title}, ${rangeName}: ${max === undefined ? 'no data' : `at most ${max}`}.`,
  },
  commits: {
    title: 'Commit size',
    note: 'Records per commit. Jobs that arrive together share one fsync, so larger commits are more efficient.',
  },
  heatmap: {
    measure: 'Metric',
    durations: {
      sync: {
        title: 'fsync latency',
        note: 'How long the disk took to confirm a commit.',
      },
      append: {
        title: 'Enqueue latency',
        note: 'How long an enqueue waited until its jobs were on disk.',
      },
      claim: {
        title: 'Claim wait',
        note: 'How long a worker waited for a job.',
      },
      queue: {
        title: 'Queue wait',
        note: 'How long a ready job waited for a worker.',
      },
      run: { title: 'Run time', note: 'How long successful attempts ran.' },
    },
  },
  segments: 'Segments',
  segmentCount: (count: number) => formatNoun(count, 'segment'),
  durable: (seq: string) => `durable up to commit ${seq}`,
  segmentColumns: { file: 'File', state: 'State', commits: 'Commits', live: 'Live', bytes: 'Size' },
  segmentsNote:
    'The filled part of each segment holds retained jobs and their metadata. Compaction frees the rest, except for the results and errors of retained jobs.',
  liveShare: (share: number) => `${Math.round(share * 100)} %`,
  liveTotal: (live: number, bytes: number) =>
    bytes === 0 ? undefined : `${formatBytes(live)} live (${Math.round((live / bytes) * 100)} %)`,
  segmentStates: { active: 'active', sealed: 'sealed' } satisfies Record<SegmentReport['state'], string>,
  segmentCell: (segment: SegmentReport) =>
    `${segment.file}, ${segment.state}, ${formatBytes(segment.bytes)}${segment.liveBytes === undefined ? '' : `, ${formatBytes(segment.liveBytes)} live`}`,
  compaction: 'Compaction',
  compactionSentence,
  compactionStopped: 'Compaction has stopped. The log will keep growing until this is fixed.',
  compactionProperties: {
    jobs: 'Jobs rewritten',
    bytes: 'Bytes rewritten',
    freed: 'Space freed',
    last: 'Last activity',
  },
  never: 'None since startup',
  fullSince: (sinceMs: number) => `since ${formatDateTime(sinceMs)}`,
  reserveLeft: ({ heldBytes, bytes }: DiskReserveReport) =>
    `${formatBytes(heldBytes)} of ${formatBytes(bytes)} reserve left`,
  recovery: 'Last startup',
  reading: 'Read-only view',
  recoverySentence,
  recoveryDetails: 'Details',
  recoveryProperties: {
    at: 'Time',
    took: 'Duration',
    segments: 'Segments read',
    bytes: 'Bytes read',
    records: 'Records replayed',
    torn: 'Incomplete commit',
    leases: 'Interrupted jobs',
    epoch: 'Epoch',
    store: 'Store ID',
    location: 'Location',
    stall: 'Longest engine stall',
    applicationStall: 'Longest application stall',
    reserve: 'Disk reserve',
    written: 'Written since startup',
  },
  none: 'None',
  copyRecovery: 'Copy as JSON',
  copied: 'Copied',
  reserve: (reserve: DiskReserveReport) =>
    reserve.heldBytes === reserve.bytes
      ? formatBytes(reserve.bytes)
      : `${formatBytes(reserve.heldBytes)} of ${formatBytes(reserve.bytes)}`,
  tornTail: (tail: NonNullable<RecoveryReport['tornTail']>) =>
    `${formatNoun(tail.bytes, 'byte')} of ${tail.file} after byte ${formatCount(tail.offset)}, saved as ${tail.keptAs}`,
  leases: ({ retried, dead }: RecoveryReport['leasesEnded']) =>
    retried + dead === 0 ? 'None' : `${formatCount(retried)} to be retried, ${formatCount(dead)} dead`,
} as const;

/** Summarises what recovery found and did at the last startup. */
function recoverySentence(report: RecoveryReport): string {
  if (report.kind === 'new') return 'The directory was empty, so a new store was created.';
  const replayed = `${formatNoun(report.recordsReplayed, 'record')} from ${formatNoun(report.segments, 'segment')} in ${formatDuration(report.tookMs)}`;
  if (report.kind === 'read')
    return `Read ${replayed} without opening the store. Whether it was shut down cleanly is unknown.`;
  if (report.kind === 'clean') return `The previous shutdown was clean. Replayed ${replayed}.`;
  const { retried, dead } = report.leasesEnded;
  const leases =
    retried + dead === 0
      ? 'No jobs were interrupted.'
      : `It interrupted ${formatNoun(retried + dead, 'running job')}, which counts as a failed attempt.`;
  const tail =
    report.tornTail === undefined
      ? 'The last commit was complete.'
      : `An incomplete commit (${formatNoun(report.tornTail.bytes, 'byte')}) was moved to a separate file.`;
  const doubt = report.ambiguousTail
    ? ' That commit was never acknowledged, unless the disk damaged it after it was written.'
    : '';
  return `The previous shutdown was unclean. ${leases} Replayed ${replayed}. ${tail}${doubt}`;
}

function compactionSentence({ running, stoppedBy, freedBytes, movedJobs }: CompactionReport): string {
  const idle = stoppedBy === undefined ? 'Idle: there is little space to free.' : 'Stopped.';
  const now = running ? 'Running.' : idle;
  if (freedBytes === 0 && movedJobs === 0) return `${now} No space has been freed since startup.`;
  return `${now} Freed ${formatBytes(freedBytes)} since startup by rewriting ${formatNoun(movedJobs, 'job')}.`;
}
