import { formatId, storeTag } from '../../identity.js';
import { LOG_FEATURE } from '../../log/log-record.js';
import type { JobStats } from '../job-tables.js';
import type { LogSurvey } from '../salvage/log-survey.js';
import type { TornEnd } from '../salvage/segment-walk.js';
import type { SurvivingEntries } from './entry-survey.js';
import type { IdRange, Loss, RerunCandidates } from './loss.js';

export interface Repair {
  readonly source: string;
  /** `undefined` in a dry run. */
  readonly target: string | undefined;
  readonly survey: LogSurvey;
  readonly storeId: Uint8Array;
  /** The incomplete write at the end of the log, if any. */
  readonly torn: (TornEnd & { readonly file: string }) | undefined;
  readonly loss: Loss;
  readonly rerunCandidates: RerunCandidates;
  readonly jobs: JobStats;
  readonly entries: SurvivingEntries;
  /** Whether the new log has one more entry, which makes coordinators reconcile its flows. */
  readonly reconcilesFlows: boolean;
}

/** The output of `holdfast repair --json`. */
export type RepairReport = ReturnType<typeof repairReport>;

export interface RepairResult extends Pick<Repair, 'reconcilesFlows'> {
  readonly report: RepairReport;
  /** Whether the source may have held entries, including in its damaged ranges. */
  readonly mayHaveHadEntries: boolean;
}

export function repairResult(repair: Repair): RepairResult {
  // A segment without an intact header may have been the first to use entries.
  const mayHaveHadEntries = repair.survey.segments.some(
    ({ header }) => header === undefined || header.incompatibleFeatures & LOG_FEATURE.entries,
  );
  return { report: repairReport(repair), reconcilesFlows: repair.reconcilesFlows, mayHaveHadEntries };
}

/** Whether all durable data in the source reached the copy unchanged. */
function isIntact({ loss, survey }: Repair): boolean {
  const noRecordLost = loss.gaps.every(({ recordsLost }) => recordsLost === 0);
  return noRecordLost && loss.leftOut.length === 0 && loss.skipped.records === 0 && survey.foreign.length === 0;
}

/** The complete report, with job ids in their public form. */
export function repairReport(repair: Repair) {
  const { source, target, survey, storeId, torn, loss, rerunCandidates, jobs, entries } = repair;
  const tag = storeTag(storeId);
  const idText = (id: number) => formatId(tag, id);
  const range = ({ firstId, lastId }: IdRange) => ({
    firstJob: idText(firstId),
    lastJob: lastId === undefined ? null : idText(lastId),
    jobsAtMost: lastId === undefined ? null : lastId - firstId + 1,
  });
  return {
    source,
    target: target ?? null,
    nothingLost: isIntact(repair),
    storeIdKept: survey.newest !== undefined,
    jobsKept: jobs.counts,
    entriesKept: entries.locations.size,
    damage: loss.gaps.map(({ attemptsLost, boundary: _, lastSeq, recordsLost, ...gap }) => ({
      ...gap,
      lastSeq: lastSeq ?? null,
      recordsLost: recordsLost ?? null,
      attemptsLostWithoutTrace: attemptsLost ?? null,
    })),
    tornEnd:
      torn === undefined ? null : { file: torn.file, offset: torn.offset, bytes: torn.bytes, problem: torn.problem },
    foreignSegments: survey.foreign,
    recordsLeftOut: loss.leftOut,
    unknownRecordsSkipped: loss.skipped.records,
    jobsLost: loss.lostJobs.map(({ id, lastKnown }) => ({ job: idText(id), lastKnown })),
    jobsNeverSeen: loss.neverSeen.map(range),
    jobsNeverSeenAtMost: loss.neverSeenJobs ?? null,
    completedJobsWithoutBeginning: loss.completedJobs,
    historyGaps: loss.historyGaps.map(({ id, what }) => ({ job: idText(id), lost: what })),
    attemptCounts: [...loss.attemptCounts.values()].map(({ id, ...counts }) => ({ job: idText(id), ...counts })),
    mayComeBack: { likely: rerunCandidates.likely.map(idText), possible: rerunCandidates.possible.map(idText) },
    flowsLost: loss.lostFlows.map(({ flow, jobsFailed }) => ({ flow, jobsFailed: jobsFailed.map(idText) })),
    entriesMayBeOutdated: entries.mayBeOutdated,
  };
}
