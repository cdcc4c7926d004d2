import type { AttemptOutcome, BackoffOptions, OperatorAction, OptionLevel } from '@holdfast/contract';
import { LEVEL_TEXTS } from '@holdfast/contract/internal/filter';
import { formatBytes, formatCount, formatNoun } from '../../format/number.js';
import { exactDuration, formatAge, formatDuration } from '../../format/time.js';

const outcomes: Readonly<Record<AttemptOutcome, string>> = {
  running: 'running',
  completed: 'completed',
  failed: 'failed',
  leaseExpired: 'lease expired',
  processEnded: 'process ended',
  released: 'suspended',
  cancelled: 'cancelled',
};

const actionLabels: Readonly<Record<OperatorAction['act'], string>> = {
  redrive: 'Retried',
  cancel: 'Cancelled',
  runNow: 'Promoted to run now',
  reschedule: 'Rescheduled',
  reprioritise: 'Priority changed',
  transfer: 'Moved to another queue',
  clone: 'Cloned from another job',
};

export const jobText = {
  panel: 'Job',
  loading: 'Loading the job',
  close: 'Close',
  copyId: 'Copy job ID',
  copied: 'Copied',
  more: 'More',
  moreActions: 'More actions',
  ended: { dead: 'Died', completed: 'Completed', cancelled: 'Cancelled' },
  ago: 'ago',
  options: 'Options and headers',
  storage: 'Storage',
  internal: 'This is an internal Holdfast job and cannot be changed.',
  properties: {
    queue: 'Queue',
    group: 'Group',
    cost: 'Cost',
    attempts: 'Attempts',
    priority: 'Priority',
    enqueued: 'Enqueued',
    readyAt: 'Ready at',
    changed: 'Updated',
    lease: 'Lease ends in',
    worker: 'Worker',
    started: 'Started',
    expires: 'Expires',
    kept: 'Kept until',
    waited: 'Waited',
    step: 'Step',
    maxAttempts: 'Attempt limit',
    backoff: 'Backoff',
    timeout: 'Time limit',
    retryFor: 'Retry for',
    dedupeKey: 'Dedupe key',
    clonedFrom: 'Cloned from',
    schedule: 'Schedule',
    tick: 'Scheduled for',
    flow: 'Flow',
    batch: 'Batch',
    flowKey: 'Key in flow',
    sqsDeduplicationId: 'SQS dedupe ID',
    sqsTraceHeader: 'SQS trace',
    beanstalkTtrSeconds: 'Time to run',
  },
  cost: (cost: number) => `${formatCount(cost)} starts in rate limits`,
  expiresNote: 'Cancelled then if it has not started.',
  keptNote: 'Deleted then, or sooner if the retention limit is reached.',
  timeout: (ms: number | undefined) => (ms === undefined ? 'Not set on this job' : `${formatDuration(ms)} per attempt`),
  retryFor: (ms: number | null) =>
    ms === null ? 'No time limit' : `Up to ${exactDuration(ms)} after the first failure`,
  maxAttempts: (max: number | null) => (max === null ? 'No limit' : formatCount(max)),
  backoff: (backoff: BackoffOptions | undefined) => {
    if (backoff === undefined) return 'Default';
    return backoff.kind === 'named' ? `${backoff.name}` : `${backoff.kind}, from ${exactDuration(backoff.baseMs)}`;
  },
  /** The built-in defaults get no note, so that the options that were set stand out. */
  level: (level: OptionLevel | undefined) =>
    level === undefined || level === 'builtIn' ? undefined : LEVEL_TEXTS[level],
  headers: 'Headers',
  attempts: (attempts: number, max: number | null) =>
    max === null ? `${attempts}, no limit` : `${attempts} of ${max}`,
  /** For a job whose time for retries can end before its attempts do. */
  timedAttempts: (attempts: number, max: number | null) =>
    max === null ? `${attempts}` : `${attempts} of at most ${max}`,
  retryForNote: (ms: number) => `for up to ${formatDuration(ms)}`,
  retriedNote: 'since it was retried',
  overdue: (text: string) => `${text} overdue`,
  cancelSteps: {
    title: 'Cancellation progress',
    requested: 'Cancellation requested',
    signalled: 'Handler signalled',
    notSignalled: 'Handler not signalled yet: waiting for the next lease renewal',
    neverSignalled: 'Handler finished before it could be signalled',
    unknown: 'Handler outcome unknown: it ran in another process, or its record has expired',
    stillRunning: 'Handler still running',
    stopped: 'Handler stopped',
    returned: 'Handler returned; its result was discarded',
    failed: (errorClass: string, message: string) =>
      `Handler threw ${errorClass}${message === '' ? '' : `: ${message}`}`,
    later: (ms: number) => `${formatDuration(ms)} later`,
    for: (ms: number) => `for ${formatAge(ms)}`,
  },
  attempt: (number: number) => `Attempt ${formatCount(number)}`,
  outcomes,
  /** Times are stored in whole milliseconds. */
  duration: (ms: number) => (ms === 0 ? '<1 ms' : formatDuration(ms)),
  unread: 'Unread messages',
  unreadNote: 'A message stays here until a step asks for its name.',
  stack: 'Stack trace',
  stackOf: (attempt: number) => `Stack trace of attempt ${attempt}`,
  progress: 'Progress',
  share: (share: number) => `${Math.floor(share * 100)} %`,
  logs: 'Logs',
  logLines: (lines: number) => formatNoun(lines, 'line'),
  droppedLines: (lines: number) => `${formatNoun(lines, 'earlier line')} discarded.`,
  action: ({ act: action, actor, priority }: OperatorAction) =>
    priority === undefined
      ? `${actionLabels[action]} by ${actor}`
      : `Priority set to ${formatCount(priority)} by ${actor}`,
  payload: 'Payload',
  result: 'Result',
  resultLost: 'Not saved: the result could not be stored, or the disk was full',
  noResult: 'It completed without a result.',
  bytes: (bytes: number) => formatBytes(bytes),
  record: 'Log record',
  recordAt: (offset: number, bytes: number) => `${formatNoun(bytes, 'byte')} at offset ${formatCount(offset)}`,
  missing: {
    title: 'Job not found',
    note: 'It may have been deleted or passed its retention period, or the ID may be wrong.',
  },
  deleted: {
    title: 'Deleted',
    note: 'Someone has deleted this job, or it has passed its retention period. Activity lists deletions by operators.',
  },
  output: {
    title: 'Output',
    count: (count: number) => formatNoun(count, 'value'),
    copy: 'Copy output',
    truncated: 'Earlier output is not shown.',
    incomplete: 'The output is incomplete. A value was invalid or too large, a limit was reached, or storage failed.',
    hidden:
      'The values are hidden, because the option “redact” or “redactPaths” is set. Those rules cannot find a secret that spans several values.',
    follow: 'Show latest',
    followChanged: 'Output has changed. Show latest',
  },
  payloadView: {
    collapse: 'Collapse',
    expand: 'Expand',
    more: (hidden: number) => `Show more (${formatCount(hidden)} hidden)`,
    items: (count: number) => formatNoun(count, 'item'),
    keys: (count: number) => formatNoun(count, 'key'),
    asTree: 'JSON',
    asSent: 'Raw',
    copy: 'Copy',
    copied: 'Copied',
    truncated: (shown: number, bytes: number) => `Showing the first ${formatBytes(shown)} of ${formatBytes(bytes)}.`,
    binary: 'Binary data, shown as Base64.',
    notJson: 'Not JSON, shown as plain text.',
    redacted: 'The server replaced some values with [redacted].',
    download: 'Download',
  },
} as const;
