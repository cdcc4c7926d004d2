import { randomBytes } from 'node:crypto';
import { performance } from 'node:perf_hooks';
import { StoreLockedError } from '@holdfast/contract';
import { STORE_LIMITS } from '@holdfast/contract/rules';
import { areSegmentNumbersScarce, LogSnapshot, lockDirectoryShared, NodeFileSystem } from '@holdfast/core/log';
import type { CommandContext } from '../command-context.js';
import type { RepairCommand } from '../command-line.js';
import { EXIT, type ExitCode } from '../exit-code.js';
import { newJobTable } from '../new-job-table.js';
import { type LogSurvey, surveyLog } from '../salvage/log-survey.js';
import { openSource } from '../source/open-source.js';
import type { Progress } from '../terminal/progress.js';
import { visibleJsonLines } from '../terminal/visible-text.js';
import { countJobs } from '../verify/job-stats.js';
import { verifyLog } from '../verify/verify.js';
import { EntrySurvey } from './entry-survey.js';
import { FlowSurvey } from './flow-survey.js';
import { ENQUEUE_BYTES_MIN, GapAnalyzer } from './gap-analyzer.js';
import { type FirstPassResult, HistoryWriter } from './history-writer.js';
import { LeaseSurvey } from './lease-survey.js';
import { Loss } from './loss.js';
import { OrderSurvey } from './order-survey.js';
import { EmptySink, LogSink, type RecordSink } from './record-sink.js';
import { isIntact, type Repair, repairJson } from './repair-report.js';
import { printRepair } from './repair-text.js';
import { readSalvaged } from './salvaged-log.js';
import { LogTarget, type Origin, requireEmptyTarget } from './target.js';

/** Missing final segments may have used any number of ids and epochs, so the new log skips this many. */
const MISSING_IDS = 2 ** 30;
const MISSING_EPOCHS = 1024;

/**
 * The log does not record the application's retention settings. Keep everything, so that no later action is dropped.
 */
const KEEP = { count: STORE_LIMITS.retentionCountMax, ageMs: null, bytes: null };
const KEEP_ALL = { completed: KEEP, cancelled: KEEP, dead: KEEP, queues: {} };

/** Copies every provably intact record of a log into a new log. The source is locked meanwhile and never modified. */
export async function repair(command: RepairCommand, context: CommandContext): Promise<ExitCode> {
  const { directory, target, dryRun } = command;
  const snapshot = openSource(directory);
  const lock = lockDirectoryShared(directory);
  try {
    if (lock !== undefined && 'holderPid' in lock) throw new StoreLockedError(directory, lock.holderPid);
    requireEmptyTarget(directory, target);
    const done = repairLog(snapshot, dryRun ? undefined : target, context);
    context.progress.clear();
    if (command.json) context.out.jsonLines(repairJson(done));
    else printRepair(done, target, context.out);
    await context.out.flush();
    return isIntact(done) ? EXIT.ok : EXIT.damaged;
  } finally {
    if (lock !== undefined && 'unlock' in lock) lock.unlock();
    snapshot.close();
  }
}

function repairLog(snapshot: LogSnapshot, target: string | undefined, context: CommandContext): Repair {
  const survey = surveyLog(snapshot);
  const { origin, firstPass, torn } = readFirst(survey, context.progress);
  const base = {
    source: snapshot.directory,
    target,
    survey,
    storeId: origin.storeId,
    torn,
    entries: firstPass.entries,
    reconcilesFlows: firstPass.flows.reconciles,
  };
  if (target === undefined) {
    return { ...base, ...writeHistory(survey, new EmptySink(origin.segmentNumber), firstPass, context.progress) };
  }
  const requireFree = () => requireEmptyTarget(snapshot.directory, target);
  const place = { directory: target, unfinished: 'unfinished', requireFree };
  const written = LogTarget.begin(place, origin, { now: context.now, monotonicMs: () => performance.now() });
  try {
    const sink = new LogSink(written.log, origin.idFloor);
    const done = { ...base, ...writeHistory(survey, sink, firstPass, context.progress) };
    written.log.close();
    requireValid(written.unfinished, done, context.progress);
    written.place('repair-report.json', `${visibleJsonLines(repairJson(done))}\n`);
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
  const recovery = flows.finish(entries);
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
    storeId: newest?.storeId ?? new Uint8Array(randomBytes(16)),
    segmentNumber: firstSegment(segments.at(-1)?.number ?? 0, missingEnd),
    epoch: epoch + hiddenEpochs,
    firstSeq: lastSeq + 1,
    idFloor: idFloor + hiddenIds,
    rankFloorMs: 0,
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
  const table = newJobTable(KEEP_ALL);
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
function requireValid(directory: string, { jobs, entries, reconcilesFlows }: Repair, progress: Progress): void {
  const snapshot = LogSnapshot.take(new NodeFileSystem(), directory);
  try {
    const found = verifyLog(snapshot, progress, KEEP_ALL);
    const { verdict } = found;
    const entryCount = entries.locations.size + (reconcilesFlows ? 1 : 0);
    const isSame = JSON.stringify(found.jobs) === JSON.stringify(jobs) && found.entries === entryCount;
    if (verdict.kind === 'clean' && isSame) return;
    const problem = verdict.kind === 'clean' ? 'its counts differ from what was written' : JSON.stringify(verdict);
    throw new Error(`The repaired log in ${directory} failed verification: ${problem}. The source is unchanged.`);
  } finally {
    snapshot.close();
  }
}
