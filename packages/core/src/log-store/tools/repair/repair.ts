import { systemRandom } from '../../../runtime/system-random.js';
import { storeTag } from '../../identity.js';
import { areSegmentNumbersScarce } from '../../log/format/segment-numbers.js';
import { LOG_FEATURE, type LogRecord } from '../../log/log-record.js';
import type { LogSnapshot } from '../../log/reading/log-snapshot.js';
import { descriptorOf } from '../../state/records/record-descriptors.js';
import { countJobs, KEEP_ALL_JOBS, newJobTable } from '../job-tables.js';
import { type LogSurvey, surveyLog } from '../salvage/log-survey.js';
import { readSalvaged } from '../salvage/salvaged-log.js';
import { lockSource, openSource, requireLog } from '../source-log.js';
import { requireEmptyTarget } from '../target/empty-target.js';
import { LogTarget, type Origin } from '../target/log-target.js';
import { EmptySink, LogSink, type RecordSink } from '../target/record-sink.js';
import type { CopyOptions, Progress } from '../tool-options.js';
import { verifyLog } from '../verify/verify.js';
import { decoding } from './damaged-record.js';
import { EntrySurvey } from './entry-survey.js';
import { FlowSurvey } from './flow-survey.js';
import { ENQUEUE_BYTES_MIN, GapAnalyzer } from './gap-analyzer.js';
import { type FirstPassResult, HistoryWriter } from './history-writer.js';
import { LeaseSurvey } from './lease-survey.js';
import { Loss } from './loss.js';
import { type Repair, type RepairReport, type RepairResult, repairReport, repairResult } from './repair-report.js';

/** Missing final segments may have used any number of ids and epochs, so the new log skips this many. */
const MISSING_IDS = 2 ** 30;
const MISSING_EPOCHS = 1024;

interface RepairOptions extends CopyOptions {
  /** Reports what a repair would keep and lose, and writes nothing. */
  readonly dryRun: boolean;
  /** Serializes the report for the target's repair-report.json. */
  formatReport(report: RepairReport): string;
}

/** Part of the first pass of a repair: collects the end orders and request orders that compaction stored. */
class OrderSurvey {
  readonly #orders: number[] = [];

  record(record: LogRecord): void {
    decoding(
      () => this.#read(record),
      () => {},
    );
  }

  /** Ascending. */
  get orders(): Float64Array {
    return Float64Array.from(this.#orders).sort();
  }

  #read(record: LogRecord): void {
    for (const order of descriptorOf(record.kind)?.orders(record) ?? []) if (order > 0) this.#orders.push(order);
  }
}

/** Copies every provably intact record of a log into a new log. The source is locked meanwhile and never modified. */
export function repairLog(options: RepairOptions): RepairResult {
  const { directory, target } = options;
  requireLog(directory);
  // Lock before reading, so that the last writes of a store that is just closing are included.
  const lock = lockSource(directory);
  let snapshot: LogSnapshot | undefined;
  try {
    requireEmptyTarget(directory, target, 'repair');
    snapshot = openSource(directory);
    return repairResult(repairSnapshot(snapshot, options));
  } finally {
    snapshot?.close();
    lock?.unlock();
  }
}

function repairSnapshot(snapshot: LogSnapshot, { target, dryRun, progress, now, formatReport }: RepairOptions): Repair {
  const survey = surveyLog(snapshot);
  const { origin, firstPass, torn } = readFirst(survey, progress);
  const base = {
    source: snapshot.directory,
    target: dryRun ? undefined : target,
    survey,
    storeId: origin.storeId,
    torn,
    entries: firstPass.entries,
    reconcilesFlows: firstPass.flows.reconciles,
  };
  if (dryRun) {
    return { ...base, ...writeHistory(survey, new EmptySink(origin.segmentNumber), firstPass, progress) };
  }
  const requireFree = () => requireEmptyTarget(snapshot.directory, target, 'repair');
  const place = { directory: target, source: snapshot.directory, unfinished: 'unfinished', requireFree };
  const written = LogTarget.begin(place, origin, now);
  try {
    const sink = new LogSink(written.log, origin.idFloor);
    const done = { ...base, ...writeHistory(survey, sink, firstPass, progress) };
    written.log.close();
    requireValid(written.unfinished, done, progress);
    written.place('repair-report.json', `${formatReport(repairReport(done))}\n`);
    return done;
  } catch (error) {
    written.discard();
    throw error;
  }
}

/** The first pass: finds the starting counters for the new log and what the second pass needs to know in advance. */
function readFirst(survey: LogSurvey, progress: Progress) {
  const leases = new LeaseSurvey();
  const orders = new OrderSurvey();
  const entries = new EntrySurvey();
  const flows = new FlowSurvey();
  let torn: Repair['torn'];
  let lastSeq = 0;
  let lostBytes = 0;
  let missingEnd = false;
  readSalvaged(survey, progress, 'Reading', {
    record: (record) => {
      leases.record(record);
      orders.record(record);
      entries.record(record);
      flows.record(record);
    },
    gapEnds: (gap) => {
      entries.gapEnds(gap);
      lastSeq = Math.max(lastSeq, gap.lastSeq ?? 0);
      lostBytes += gap.bytes;
      missingEnd = gap.lastSeq === undefined;
    },
    torn: ({ name }, end) => {
      torn = { ...end, file: name };
    },
    frame: (seq) => {
      lastSeq = seq;
      missingEnd = false;
    },
  });
  const origin = originOf(survey, { lastSeq, lostBytes, missingEnd, lastId: leases.lastId });
  const recovery = flows.finish(entries, storeTag(origin.storeId));
  const firstPass = {
    orphans: leases.orphans,
    namedOrders: orders.orders,
    entries: entries.surviving,
    flows: recovery,
  };
  return { origin, firstPass, torn };
}

interface Reached {
  readonly lastSeq: number;
  readonly lastId: number;
  readonly lostBytes: number;
  /** Whether the end of the log is missing, so that its length is unknown. */
  readonly missingEnd: boolean;
}

function originOf({ segments, newest }: LogSurvey, { lastSeq, lastId, lostBytes, missingEnd }: Reached): Origin {
  const headers = segments.flatMap(({ header }) => (header === undefined ? [] : [header]));
  const idFloor = Math.max(lastId + 1, ...headers.map((header) => header.idFloor));
  const hiddenIds = Math.ceil(lostBytes / ENQUEUE_BYTES_MIN) + (missingEnd ? MISSING_IDS : 0);
  const epoch = Math.max(0, ...headers.map((header) => header.epoch));
  const hiddenEpochs = missingEnd || headers.length < segments.length ? MISSING_EPOCHS : 0;
  return {
    storeId: newest?.storeId ?? systemRandom.bytes(16),
    segmentNumber: firstSegment(segments.at(-1)?.number ?? 0, missingEnd),
    epoch: epoch + hiddenEpochs,
    firstSeq: lastSeq + 1,
    idFloor: idFloor + hiddenIds,
    rankFloorMs: 0,
    // Since this bit was set, jobs have had no headers for the previous release, which must not open them.
    features: (newest?.incompatibleFeatures ?? 0) & LOG_FEATURE.errorDetails,
  };
}

/**
 * Numbers the new log after the source's segments, so that they would count as retired if the two were ever mixed. If
 * numbers are running out, restarts at 2: only after segment 1 may a job lack its ENQUEUE.
 */
function firstSegment(lastInSource: number, missingEnd: boolean): number {
  return areSegmentNumbersScarce(lastInSource) ? 2 : lastInSource + (missingEnd ? MISSING_EPOCHS : 0) + 1;
}

/** A bound above every id that retired segments assigned. 0 if none were retired or the bound is unknown. */
function retiredBelowId({ segments, newest }: LogSurvey): number {
  const first = newest?.minSegment ?? 1;
  return first === 1 ? 0 : (segments.find(({ number }) => number === first)?.header?.idFloor ?? 0);
}

function writeHistory(survey: LogSurvey, sink: RecordSink, firstPass: FirstPassResult, progress: Progress) {
  const table = newJobTable(KEEP_ALL_JOBS);
  const loss = new Loss();
  loss.retiredBelowId = retiredBelowId(survey);
  const writer = new HistoryWriter(table, sink, loss, firstPass);
  const analyzer = new GapAnalyzer(table, writer, sink, loss);
  readSalvaged(survey, progress, 'Copying', {
    segment: (segment) => analyzer.segment(segment),
    record: (record) => {
      analyzer.before(record);
      writer.record(record);
      analyzer.after(record);
    },
    frameEnd: () => sink.endFrame(),
    gapBegins: (gap) => analyzer.gapBegins(gap),
    gapEnds: () => analyzer.gapEnds(),
  });
  writer.finish();
  writer.recoverFlows(firstPass.flows);
  sink.endFrame();
  analyzer.finish();
  return { loss, rerunCandidates: analyzer.rerunCandidates(), jobs: countJobs(table) };
}

/** Verifies the new log before it is moved into place. Any mismatch is a bug in repair. */
function requireValid(directory: string, { jobs, entries, reconcilesFlows, loss }: Repair, progress: Progress): void {
  const found = verifyLog({ directory, progress }, KEEP_ALL_JOBS).report;
  const { verdict } = found;
  const deathNotices = loss.lostFlows.flatMap(({ jobsFailed }) => jobsFailed).length;
  const entryCount = entries.locations.size + deathNotices + (reconcilesFlows ? 1 : 0);
  const isSame = JSON.stringify(found.queues) === JSON.stringify(jobs.queues) && found.entries === entryCount;
  if (verdict.kind === 'clean' && isSame) return;
  const problem = verdict.kind === 'clean' ? 'its counts differ from what was written' : JSON.stringify(verdict);
  throw new Error(`The repaired log in ${directory} failed verification: ${problem}. The source is unchanged.`);
}
