import { LOG_FEATURE } from '@holdfast/core/log';
import { formatId, storeTag } from '@holdfast/core/records';
import { bytesText, counted, countText, entryName, rangeText } from '../terminal/format.js';
import type { Output } from '../terminal/output.js';
import { countsText } from '../verify/job-stats.js';
import type { AnalyzedGap } from './loss.js';
import { isIntact, type Repair } from './repair-report.js';

const LISTED_MAX = 20;
const LOST_ENTRY_WRITES = [
  'An entry that was written in a damaged range is missing or has an earlier value. One that was deleted there is back.',
  'So a schedule may run a tick again, be missing, or lose a pause or removal. Check with: holdfast schedules <dir>',
];

/** Prints the report as text. Long lists are truncated; the JSON report has them in full. */
export function printRepair(repair: Repair, target: string, out: Output): void {
  const { source, loss, jobs } = repair;
  const isDry = repair.target === undefined;
  out.line(
    isDry
      ? `Dry run: repairing ${source} would have this result (nothing was written):`
      : `Repaired ${source} into ${target}`,
  );
  out.line();
  printDamage(repair, out);
  out.line(`Jobs ${isDry ? 'that would be kept' : 'kept'}: ${countsText(jobs.counts)}`);
  printLostJobs(repair, out);
  printHistory(repair, out);
  printComingBack(repair, out);
  printEntries(repair, out);
  printFlows(repair, out);
  out.line();
  if (loss.gaps.some(({ recordsLost }) => recordsLost !== 0)) {
    out.line('Operator actions (cancel, remove, pause and so on) in the damaged ranges are lost.');
    out.line('A job that was replaced in a damaged range has its previous payload and options.');
    if (mayHaveHadEntries(repair)) for (const line of LOST_ENTRY_WRITES) out.line(line);
  }
  if (isIntact(repair)) out.line('Nothing was lost.', 'good');
  else if (loss.gaps.length + loss.leftOut.length > 0)
    out.line('Some data could not be recovered. See above.', 'warning');
  if (isDry) return;
  out.line(`${source} is unchanged. ${target} can be opened as a store. The full report is in its repair-report.json.`);
}

function printDamage({ loss, torn, survey }: Repair, out: Output): void {
  printList(out, 'Damage', loss.gaps.map(gapText));
  if (torn !== undefined) {
    out.line(
      `Incomplete write omitted, as when opening the store: ${torn.file}, byte ${torn.offset}, ${bytesText(torn.bytes)}: ${torn.problem}.`,
    );
  }
  printList(out, 'Omitted segments that belong to another store', survey.foreign);
  const leftOut = loss.leftOut.map(({ file, offset, problem }) => `${file}, byte ${offset}: ${problem}`);
  printList(out, 'Intact records that could not be applied', leftOut);
  const { records } = loss.skipped;
  if (records > 0) out.line(`Omitted ${counted(records, 'record')} of kinds that this version does not know.`);
  if (survey.newest !== undefined) return;
  out.line('No segment header is intact, so the store gets a new id and its job ids get a new prefix.', 'warning');
}

function gapText(gap: AnalyzedGap): string {
  const { file, offset, bytes, problem, firstSeq, lastSeq, recordsSaved, recordsLost, keyedJobsWaiting: keyed } = gap;
  const place = bytes === 0 && offset === 0 ? file : `${file}, byte ${offset}, ${bytesText(bytes)}`;
  const frames =
    lastSeq === undefined ? `frame ${countText(firstSeq)} onwards` : `frame ${rangeText(firstSeq, lastSeq)}`;
  const lost = recordsLost === undefined ? 'records lost' : `${counted(recordsLost, 'record')} lost`;
  const saved = recordsSaved === 0 ? '' : `, ${countText(recordsSaved)} saved`;
  const waiting =
    keyed === 0 ? '' : `; ${counted(keyed, 'job')} with a dedupe key ${keyed === 1 ? 'was' : 'were'} waiting`;
  return `${place}: ${problem} (${lastSeq !== undefined && lastSeq < firstSeq ? 'no frame' : frames}; ${lost}${saved}${waiting})`;
}

function printLostJobs({ loss, storeId }: Repair, out: Output): void {
  const tag = storeTag(storeId);
  const named = loss.lostJobs.map(({ id, lastKnown }) => `${formatId(tag, id)} (last known state: ${lastKnown})`);
  printList(out, 'Jobs lost with their payload', named, 'bad');
  const ranges = loss.neverSeen.map(({ firstId, lastId }) => {
    if (lastId === undefined) return `${formatId(tag, firstId)} and any after it`;
    return firstId === lastId ? formatId(tag, firstId) : `${formatId(tag, firstId)} to ${formatId(tag, lastId)}`;
  });
  const { neverSeenJobs: most } = loss;
  if (ranges.length > 0) {
    const count = most === undefined ? 'an unknown number of jobs' : `at most ${counted(most, 'job')}`;
    printList(out, `Job ids with no intact record (${count}; some may have completed)`, ranges, 'bad');
  }
  if (loss.completedJobs > 0) {
    out.line(`Omitted ${counted(loss.completedJobs, 'job')} that had already completed and whose payload is lost.`);
  }
}

function printHistory({ loss, storeId }: Repair, out: Output): void {
  const tag = storeTag(storeId);
  const gaps = loss.historyGaps.map(({ id, what }) => `${formatId(tag, id)}: the ${what} is lost`);
  printList(out, 'Jobs with a gap in their history', gaps);
  const counts = [...loss.attemptCounts.values()].map(
    ({ id, written, counted: count }) => `${formatId(tag, id)}: ${count} instead of ${written}`,
  );
  printList(out, 'Jobs whose attempt count changed', counts);
}

function printComingBack({ rerunCandidates, storeId }: Repair, out: Output): void {
  const tag = storeTag(storeId);
  const { likely, possible } = rerunCandidates;
  const names = (ids: readonly number[]) => ids.map((id) => formatId(tag, id));
  printList(
    out,
    'Jobs that may have completed but will run again (leased when the damage began)',
    names(likely),
    'warning',
  );
  printList(
    out,
    'Jobs that are less likely to have completed, and will run (waiting when the damage began)',
    names(possible),
    'warning',
  );
}

function printEntries({ entries: { locations, mayBeOutdated }, target }: Repair, out: Output): void {
  if (locations.size === 0) return;
  const kept = target === undefined ? 'that would be kept' : 'kept';
  out.line(`Entries (such as schedules) ${kept}: ${countText(locations.size)}`);
  const names = mayBeOutdated.map(entryName);
  printList(out, 'Entries that may be out of date (last intact write before the damage)', names, 'warning');
}

function printFlows({ loss, reconcilesFlows }: Repair, out: Output): void {
  const lost = loss.lostFlows.map(({ flow, jobsFailed }) => `${flow}: ${counted(jobsFailed.length, 'suspended job')}`);
  printList(out, 'Flows and batches lost (their suspended jobs become dead with the error FlowLost)', lost, 'bad');
  if (reconcilesFlows)
    out.line('Kept flows and batches continue when a worker starts. A lost job counts as cancelled.');
}

/** A segment without an intact header may have been the first to use entries. */
function mayHaveHadEntries({ survey }: Repair): boolean {
  return survey.segments.some(
    ({ header }) => header === undefined || header.incompatibleFeatures & LOG_FEATURE.entries,
  );
}

function printList(out: Output, title: string, lines: readonly string[], tone?: 'warning' | 'bad'): void {
  if (lines.length === 0) return;
  out.line(`${title} (${countText(lines.length)}):`, tone);
  for (const line of lines.slice(0, LISTED_MAX)) out.line(`  ${line}`);
  if (lines.length > LISTED_MAX) out.line(`  … and ${countText(lines.length - LISTED_MAX)} more (--json lists all)`);
}
