import type {
  CompactionReport,
  DiskReserveReport,
  HistoryDurations,
  RecoveryReport,
  SegmentReport,
  StorageReport,
  StorageResponse,
} from '@holdfast/contract';
import { formatBytes, formatCount, formatNoun, formatRate } from '../../format/number.js';
import { formatDuration } from '../../format/time.js';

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
  health: {
    disk: 'The disk',
    database: 'The database',
    databases: { postgres: 'PostgreSQL', mysql: 'MySQL', mariadb: 'MariaDB' } as Readonly<Record<string, string>>,
    healthy: (subject: string, figures: string) => `${subject} is healthy: ${figures}.`,
    available: (subject: string, figures: string) => `${subject} is available: ${figures}.`,
    reopened: (times: number, figures: string) =>
      `The store has failed ${times === 1 ? 'once' : `${formatCount(times)} times`} since startup, and is working again: ${figures}.`,
    speed: (duration: string) => `a commit takes about ${duration}`,
    slowdown: (count: number, duration: string) =>
      `The latest ${count === 1 ? 'commit' : `${formatCount(count)} commits`} took about ${duration}.`,
    noCommits: 'no commit was timed in the last minute',
    readOnly: 'this read-only view cannot time commits',
    free: (size: string) => `${size} are free`,
    tables: (size: string) => `the tables take up ${size}`,
    memory: (size: string) => `This store keeps its jobs in memory (${size}), so they are lost when the process exits.`,
    reserve: (since: string, left: string, size: string) =>
      `It has been full since ${since}. Existing jobs run on a reserve, of which ${left} of ${size} are left.`,
    lowDisk: 'Free some space or shorten the retention. A full disk rejects new jobs.',
    slowDisk: 'Check the load on the disk, and whether its volume has reached its limit of operations per second.',
    slowDatabase: 'Check the load on the database and its disk, and the network between it and the application.',
  },
  latency: {
    title: 'Commit latency',
    note: 'How long the store took to confirm a sample of commits. Each enqueue waits for one.',
    p50: 'p50',
    p99: 'p99',
    max: 'max',
    samples: 'samples',
    totals: ({ p50Ms, p99Ms, maxMs }: HistoryDurations) =>
      `Whole time range: p50 ${formatDuration(p50Ms)}, p99 ${formatDuration(p99Ms)}, max ${formatDuration(maxMs)}`,
    notStored: 'Kept for 24 hours, or until the store is closed.',
    summary: (title: string, rangeName: string, max: string | undefined) =>
      `${title}, ${rangeName}: ${max === undefined ? 'no data' : `at most ${max}`}.`,
  },
  commitSizes: 'Commit sizes',
  commitsNote,
  heatmap: {
    measure: 'Metric',
    measures: {
      sync: {
        title: 'fsync latency',
        note: 'How long the disk took to confirm a commit. Each enqueue waits for one.',
      },
      append: {
        title: 'Enqueue latency',
        note: 'How long an enqueue waited until its jobs were on disk.',
      },
      claim: {
        title: 'Worker idle time',
        note: 'How long a worker waited for a job.',
      },
      queue: {
        title: 'Queue wait',
        note: 'How long a ready job waited for a worker.',
      },
      run: { title: 'Run time', note: 'How long successful attempts ran.' },
      commitRecords: {
        title: 'Records per commit',
        note: 'Jobs that arrive together share one fsync, so larger commits are more efficient.',
      },
    },
  },
  segments: 'Segments',
  segmentsSize,
  segmentColumns: { file: 'File', state: 'State', commits: 'Commits', live: 'In use', bytes: 'Size' },
  segmentsNote: (durableSeq: string) =>
    `The files of the log, which are on disk up to commit ${durableSeq}. The filled part of each holds retained jobs. Compaction frees the rest, except for the results and errors of those jobs.`,
  liveShare: (share: number) => `${Math.round(share * 100)} %`,
  segmentStates: { active: 'Being written', sealed: 'Finished' } satisfies Record<SegmentReport['state'], string>,
  segmentCell: (segment: SegmentReport) =>
    `${segment.file}, ${formatBytes(segment.bytes)}${segment.liveBytes === undefined ? '' : `, ${formatBytes(segment.liveBytes)} in use`}`,
  compaction: 'Compaction',
  compactionStatus,
  compactionStopped: 'Compaction has stopped. The log will keep growing until this is fixed.',
  compactionProperties: {
    jobs: 'Jobs rewritten',
    bytes: 'Bytes rewritten',
    freed: 'Freed since startup',
    last: 'Last activity',
  },
  never: 'None since startup',
  recovery: 'Last startup',
  recoveryKinds: {
    new: 'Created the store',
    clean: 'After a clean shutdown',
    unclean: 'Recovered from a crash',
    read: 'Read-only',
  } satisfies Record<RecoveryReport['kind'], string>,
  recoverySentence,
  recoveryProperties: {
    at: 'Time',
    bytes: 'Bytes read',
    torn: 'Incomplete commit',
    leases: 'Interrupted jobs',
    epoch: 'Epoch',
    store: 'Store ID',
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
  if (report.kind === 'clean') return `Replayed ${replayed}.`;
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
  return `The previous process ended without shutting down. ${leases} Replayed ${replayed}. ${tail}${doubt}`;
}

function compactionStatus({ running, stoppedBy }: CompactionReport): string {
  if (stoppedBy !== undefined) return 'Stopped';
  return running ? 'Freeing space' : 'Idle: there is little space to free';
}

function segmentsSize({ segments, bytes }: StorageReport): string {
  const size = `${formatBytes(bytes)} in ${formatNoun(segments.length, 'file')}`;
  if (bytes === 0 || segments.some(({ liveBytes }) => liveBytes === undefined)) return size;
  const live = segments.reduce((sum, { liveBytes = 0 }) => sum + liveBytes, 0);
  return `${size}, ${Math.round((live / bytes) * 100)} % in use`;
}

/** Covers the last minute. The store omits the intervals without commits. */
function commitsNote({ metrics, serverTimeMs }: StorageResponse): string {
  const recent = metrics.commits.filter(({ atMs }) => serverTimeMs - atMs <= 60_000);
  const commits = recent.reduce((sum, point) => sum + point.commits, 0);
  const records = recent.reduce((sum, point) => sum + point.records, 0);
  if (commits === 0) return 'No commits in the last minute';
  return `${formatNoun(commits, 'commit')} in the last minute, averaging ${formatRate(records / commits)} records`;
}
