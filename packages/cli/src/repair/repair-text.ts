import type { RepairReport, RepairResult } from '@holdfast/core/internal/log-tools';
import { bytesText, counted, countsText, countText, entryName, rangeText } from '../terminal/format.js';
import type { Output } from '../terminal/output.js';

const LISTED_MAX = 20;
const LOST_ENTRY_WRITES = [
  'An entry that was written in a damaged range is missing or has an earlier value. One that was deleted there is back.',
  'So a schedule may run a tick again, be missing, or lose a pause or removal. Check with: holdfast schedules <dir>',
];

/** Prints the report as text. Long lists are truncated; the JSON report has them in full. */
export function printRepair({ report, reconcilesFlows, mayHaveHadEntries }: RepairResult, out: Output): void {
  const { source, target } = report;
  const isDry = target === null;
  out.line(
    isDry
      ? `Dry run: repairing ${source} would have this result (nothing was written):`
      : `Repaired ${source} into ${target}`,
  );
  out.line();
  printDamage(report, out);
  out.line(`Jobs ${isDry ? 'that would be kept' : 'kept'}: ${countsText(report.jobsKept)}`);
  printLostJobs(report, out);
  printHistory(report, out);
  printComingBack(report, out);
  printEntries(report, out);
  printFlows(report, reconcilesFlows, out);
  out.line();
  if (report.damage.some(({ recordsLost }) => recordsLost !== 0)) {
    out.line('Operator actions (cancel, remove, pause and so on) in the damaged ranges are lost.');
    out.line('A job that was replaced in a damaged range has its previous payload and options.');
    if (mayHaveHadEntries) for (const line of LOST_ENTRY_WRITES) out.line(line);
  }
  if (report.nothingLost) out.line('Nothing was lost.', 'good');
  else if (report.damage.length + report.recordsLeftOut.length > 0)
    out.line('Some data could not be recovered. See above.', 'warning');
  if (isDry) return;
  out.line(`${source} is unchanged. ${target} can be opened as a store. The full report is in its repair-report.json.`);
}

function printDamage(report: RepairReport, out: Output): void {
  const { tornEnd: torn, unknownRecordsSkipped: records } = report;
  printList(out, 'Damage', report.damage.map(gapText));
  if (torn !== null) {
    out.line(
      `Incomplete write omitted, as when opening the store: ${torn.file}, byte ${torn.offset}, ${bytesText(torn.bytes)}: ${torn.problem}.`,
    );
  }
  printList(out, 'Omitted segments that belong to another store', report.foreignSegments);
  const leftOut = report.recordsLeftOut.map(({ file, offset, problem }) => `${file}, byte ${offset}: ${problem}`);
  printList(out, 'Intact records that could not be applied', leftOut);
  if (records > 0) out.line(`Omitted ${counted(records, 'record')} of kinds that this version does not know.`);
  if (report.storeIdKept) return;
  out.line('No segment header is intact, so the store gets a new id and its job ids get a new prefix.', 'warning');
}

function gapText(gap: RepairReport['damage'][number]): string {
  const { file, offset, bytes, problem, firstSeq, lastSeq, recordsSaved, recordsLost, keyedJobsWaiting: keyed } = gap;
  const place = bytes === 0 && offset === 0 ? file : `${file}, byte ${offset}, ${bytesText(bytes)}`;
  const frames = lastSeq === null ? `frame ${countText(firstSeq)} onwards` : `frame ${rangeText(firstSeq, lastSeq)}`;
  const lost = recordsLost === null ? 'records lost' : `${counted(recordsLost, 'record')} lost`;
  const saved = recordsSaved === 0 ? '' : `, ${countText(recordsSaved)} saved`;
  const waiting =
    keyed === 0 ? '' : `; ${counted(keyed, 'job')} with a dedupe key ${keyed === 1 ? 'was' : 'were'} waiting`;
  return `${place}: ${problem} (${lastSeq !== null && lastSeq < firstSeq ? 'no frame' : frames}; ${lost}${saved}${waiting})`;
}

function printLostJobs(report: RepairReport, out: Output): void {
  const named = report.jobsLost.map(({ job, lastKnown }) => `${job} (last known state: ${lastKnown})`);
  printList(out, 'Jobs lost with their payload', named, 'bad');
  const ranges = report.jobsNeverSeen.map(({ firstJob, lastJob }) => {
    if (lastJob === null) return `${firstJob} and any after it`;
    return firstJob === lastJob ? firstJob : `${firstJob} to ${lastJob}`;
  });
  const most = report.jobsNeverSeenAtMost;
  if (ranges.length > 0) {
    const count = most === null ? 'an unknown number of jobs' : `at most ${counted(most, 'job')}`;
    printList(out, `Job ids with no intact record (${count}; some may have completed)`, ranges, 'bad');
  }
  const completed = report.completedJobsWithoutBeginning;
  if (completed > 0) {
    out.line(`Omitted ${counted(completed, 'job')} that had already completed and whose payload is lost.`);
  }
}

function printHistory(report: RepairReport, out: Output): void {
  const gaps = report.historyGaps.map(({ job, lost }) => `${job}: the ${lost} is lost`);
  printList(out, 'Jobs with a gap in their history', gaps);
  const counts = report.attemptCounts.map(
    ({ job, written, counted: count }) => `${job}: ${count} instead of ${written}`,
  );
  printList(out, 'Jobs whose attempt count changed', counts);
}

function printComingBack({ mayComeBack }: RepairReport, out: Output): void {
  printList(
    out,
    'Jobs that may have completed but will run again (leased when the damage began)',
    mayComeBack.likely,
    'warning',
  );
  printList(
    out,
    'Jobs that are less likely to have completed, and will run (waiting when the damage began)',
    mayComeBack.possible,
    'warning',
  );
}

function printEntries({ entriesKept, entriesMayBeOutdated, target }: RepairReport, out: Output): void {
  if (entriesKept === 0) return;
  const kept = target === null ? 'that would be kept' : 'kept';
  out.line(`Entries (such as schedules) ${kept}: ${countText(entriesKept)}`);
  const names = entriesMayBeOutdated.map(entryName);
  printList(out, 'Entries that may be out of date (last intact write before the damage)', names, 'warning');
}

function printFlows(report: RepairReport, reconcilesFlows: boolean, out: Output): void {
  const lost = report.flowsLost.map(
    ({ flow, jobsFailed }) => `${flow}: ${counted(jobsFailed.length, 'suspended job')}`,
  );
  printList(out, 'Flows and batches lost (their suspended jobs become dead with the error FlowLost)', lost, 'bad');
  if (reconcilesFlows)
    out.line('Kept flows and batches continue when a worker starts. A lost job counts as cancelled.');
}

function printList(out: Output, title: string, lines: readonly string[], tone?: 'warning' | 'bad'): void {
  if (lines.length === 0) return;
  out.line(`${title} (${countText(lines.length)}):`, tone);
  for (const line of lines.slice(0, LISTED_MAX)) out.line(`  ${line}`);
  if (lines.length > LISTED_MAX) out.line(`  … and ${countText(lines.length - LISTED_MAX)} more (--json lists all)`);
}
