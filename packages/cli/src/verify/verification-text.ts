import type { VerifyReport, VerifyResult } from '@holdfast/core/internal/log-tools';
import { bytesText, counted, countsText, countText, ownerText, rangeText } from '../terminal/format.js';
import type { Output } from '../terminal/output.js';

const QUEUES_SHOWN_MAX = 20;
const SEGMENTS_SHOWN_MAX = 20;

export function printVerification({ report, tag, needsRenumbering }: VerifyResult, out: Output): void {
  const { directory, owner, frames, records, bytes, jobs, entries, verdict } = report;
  const isCut = verdict.kind === 'damaged' || verdict.kind === 'unknownFormat';
  out.line(tag === undefined ? `Log in ${directory}` : `Log in ${directory}, job ids start with ${tag}-`);
  if (owner !== null) out.line(`In use: ${ownerText(owner)}. A write in progress may look incomplete.`, 'warning');
  out.line();
  printSegments(report, out);
  const read = isCut ? 'Before the damage' : 'Total';
  const counts = [segmentsText(report), counted(frames, 'frame'), counted(records, 'record')];
  out.line(`${read}: ${counts.join(', ')}; ${bytesText(bytes)} on disk`);
  out.line(`Jobs: ${countsText(jobs)}`);
  printQueues(report, out);
  if (entries > 0) out.line(`Entries (such as schedules): ${countText(entries)}`);
  out.line();
  printVerdict(report, out);
  if (needsRenumbering) printNumbersLeft(report, out);
}

/** A segment without frames is mentioned here, but is not counted in `--json` or in a snapshot report. */
function segmentsText({ segments, unusedSegment }: VerifyReport): string {
  const used = counted(segments.length, 'segment');
  return unusedSegment === null ? used : `${used} and an empty one`;
}

function printSegments({ segments, unusedSegment, retired, temporary }: VerifyReport, out: Output): void {
  const hidden = Math.max(0, segments.length - SEGMENTS_SHOWN_MAX);
  if (hidden > 0) out.line(`  (${counted(hidden, 'earlier segment')} not listed; --json lists all)`);
  for (const { file, epoch, firstSeq, lastSeq, frames, records } of segments.slice(hidden)) {
    const range = frames === 0 ? '' : ` (seq ${rangeText(firstSeq, lastSeq)})`;
    out.line(`  ${file}  epoch ${epoch}, ${counted(frames, 'frame')}${range}, ${counted(records, 'record')}`);
  }
  if (unusedSegment !== null) out.line(`  ${unusedSegment}  no frame yet`);
  if (retired.length > 0)
    out.line(`  ${counted(retired.length, 'retired segment')}: will be deleted when the store is next opened`);
  if (temporary.length > 0)
    out.line(`  ${counted(temporary.length, 'temporary file')}: will be deleted when the store is next opened`);
}

function printQueues({ queues }: VerifyReport, out: Output): void {
  for (const { queue, counts } of queues.slice(0, QUEUES_SHOWN_MAX)) out.line(`  ${queue}: ${countsText(counts)}`);
  const hidden = queues.length - QUEUES_SHOWN_MAX;
  if (hidden > 0) out.line(`  (${counted(hidden, 'more queue')}; --json lists all)`);
}

function printVerdict({ verdict, owner, directory, segmentNumbersLeft }: VerifyReport, out: Output): void {
  switch (verdict.kind) {
    case 'clean':
      out.line('Clean: all data is valid, and the store was closed cleanly.', 'good');
      return;
    case 'unclosed': {
      const then = segmentNumbersLeft === 0 ? '' : '; opening it will lose nothing';
      const why = owner === null ? `The store was not closed cleanly${then}.` : 'The store is open.';
      out.line(`OK: all data is valid. ${why}`, 'good');
      return;
    }
    case 'torn': {
      const { file, offset, bytes, firstSeq, problem } = verdict;
      out.line(`Incomplete write: ${file}, byte ${offset}, ${counted(bytes, 'byte')}: ${problem}.`, 'warning');
      const cut = `Frame ${countText(firstSeq)} and later frames were never acknowledged`;
      out.line(`All earlier data is valid. ${cut}, unless the disk damaged them afterwards.`);
      out.line(
        owner === null
          ? 'Opening the store will move these bytes to quarantine/.'
          : 'The write may still be in progress.',
      );
      return;
    }
    case 'damaged':
      out.line(`Damaged: ${verdict.file}, byte ${verdict.offset}: ${verdict.problem}.`, 'bad');
      out.line(
        'This log cannot be opened. Keep a copy of the directory. Then restore a backup, or see what can be recovered:',
      );
      out.line(`  holdfast repair ${quoted(directory)} --to <new-dir> --dry-run`);
      return;
    case 'unknownFormat':
      out.line(`Unknown format: ${verdict.file}: ${verdict.problem}.`, 'bad');
      out.line('Use the version of holdfast that wrote it.');
  }
}

function printNumbersLeft({ segmentNumbersLeft: left, directory }: VerifyReport, out: Output): void {
  const advice = 'Stop the application and replace the log with a renumbered copy:';
  if (!left) out.line(`The log's segment numbers are used up, so it cannot be opened. ${advice}`, 'bad');
  else out.line(`Only ${counted(left, 'segment number is', 'segment numbers are')} left. ${advice}`, 'warning');
  out.line(`  holdfast repair ${quoted(directory)} --to <new-dir>`);
}

function quoted(path: string): string {
  return /^[\w./-]+$/.test(path) ? path : `'${path.replaceAll("'", "'\\''")}'`;
}
