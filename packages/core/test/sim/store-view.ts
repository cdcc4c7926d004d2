import { basename, dirname } from 'node:path';
import type {
  Entry,
  JobDetail,
  JobRow,
  JobState,
  LeaseExpiry,
  QueuePause,
  RecoveryReport,
  SegmentReport,
} from '@holdfast/contract';
import { processEndedError } from '@holdfast/contract/internal';
import { readEntries } from '../../src/log-store/engine/entries/entry-page.js';
import type { LogEngine } from '../../src/log-store/engine/log-engine.js';
import { formatId, parseId } from '../../src/log-store/identity.js';
import { decodeSegmentHeader, SEGMENT_HEADER_BYTES } from '../../src/log-store/log/format/segment-header.js';
import { COMMIT_QUEUE, type FoundEntries, NAMESPACES } from './checks/entry-ledger.js';
import { KEYED_QUEUE } from './checks/key-ledger.js';
import type { SimDisk } from './sim-disk.js';

/** `waiting` covers both scheduled and ready, which differ only by the clock. */
export type CoarseState = 'waiting' | 'leased' | 'completed' | 'dead' | 'cancelled';

export interface ViewedJob extends Omit<JobRow, 'id' | 'state'> {
  readonly shown: JobState;
  readonly id: number;
  readonly state: CoarseState;
}

/** Everything that a store exposes about its contents. */
export interface StoreView {
  readonly jobs: ReadonlyMap<number, ViewedJob>;
  readonly pauses: ReadonlyMap<string, QueuePause>;
  readonly commits: FoundEntries;
  readonly lostLeases: readonly LeaseExpiry[];
  /** Whether no lost lease can be missing, because no segment has been retired and the lists are short. */
  readonly listsAllLost: boolean;
  /** The last commit that the open found, excluding those that it wrote itself. */
  readonly foundSeq: number;
  readonly recovery: RecoveryReport['kind'];
  readonly isTorn: boolean;
  /** A canonical form. Stores with equal text have the same jobs and entries, and behave the same. */
  readonly text: string;
}

const COARSE_STATE: Record<JobState, CoarseState> = {
  scheduled: 'waiting',
  ready: 'waiting',
  leased: 'leased',
  completed: 'completed',
  dead: 'dead',
  cancelled: 'cancelled',
};

const PROCESS_ENDED = processEndedError('', 0).class;

/** Reads an engine's current contents. Right after an open, these are the recovered contents. */
export function viewStore(engine: LogEngine, disk: SimDisk): StoreView {
  const jobs = new Map<number, ViewedJob>();
  for (const row of allRows(engine)) {
    const id = parseId(engine.storeTag, row.id) ?? 0;
    jobs.set(id, { ...withLastError(engine, row), id, shown: row.state, state: COARSE_STATE[row.state] });
  }
  const pauses = new Map<string, QueuePause>();
  for (const { name, paused } of engine.queues()) if (paused !== undefined) pauses.set(name, paused);
  // Omit timed pauses, whose visibility depends on the clock.
  const endless = [...pauses].filter(([, { untilMs }]) => untilMs === undefined);
  const lines = [...jobs.values()].sort((one, other) => one.id - other.id).map(lineOf);
  const { segments, recovery, interruptedLeases = [] } = engine.storage();
  const lostLeases = [...engine.leaseExpiries(), ...interruptedLeases];
  const lost = { lostLeases, listsAllLost: segments[0]?.number === 1 && lostLeases.length < 200 };
  const foundSeq = foundBy(segments, recovery.epoch, disk);
  const committed = [...jobs.values()].filter(({ queue, state }) => queue === COMMIT_QUEUE && state === 'waiting');
  const commits = { entries: entriesOf(engine), jobIds: committed.map(({ id }) => formatId(engine.storeTag, id)) };
  const text = [...lines, JSON.stringify(endless), JSON.stringify(commits.entries)].join('\n');
  return {
    jobs,
    pauses,
    commits,
    ...lost,
    foundSeq,
    recovery: recovery.kind,
    isTorn: recovery.tornTail !== undefined,
    text,
  };
}

/** Bypasses `engine.entries`, which needs a turn, and a turn may write to the disk. */
export function entriesOf(engine: LogEngine): (readonly Entry[])[] {
  return NAMESPACES.map((namespace) => {
    // biome-ignore lint/complexity/useLiteralKeys: the method is protected
    const [error, page] = readEntries(engine['sources'](), { namespace, prefix: '', limit: 1000 });
    if (page === undefined) throw error;
    return page.entries;
  });
}

/** Restores `lastError`, which a row includes only until its retry is due. */
function withLastError(engine: LogEngine, row: JobRow): JobRow {
  if (row.state !== 'ready' || row.attempts === 0) return row;
  const lastError = engine.job(row.id)?.attemptLog.findLast(({ error }) => error !== undefined)?.error;
  return lastError === undefined ? row : { ...row, lastError };
}

/** An open's first segment follows a SEAL, which follows the last commit; hence `firstSeq - 2`. */
function foundBy(segments: readonly SegmentReport[], epoch: number, disk: SimDisk): number {
  for (const { file } of segments) {
    const { current } = disk.directory(dirname(file)).current.get(basename(file))!;
    const header = decodeSegmentHeader(current.subarray(0, SEGMENT_HEADER_BYTES), file);
    if (header.epoch === epoch) return header.firstSeq - 2;
  }
  throw new Error(`no segment has epoch ${epoch}`);
}

/** Reads full job details, for comparing a store with its replay. */
export function detailsOf(engine: LogEngine, ids: Iterable<number>): Map<number, JobDetail | undefined> {
  return new Map([...ids].map((id) => [id, engine.job(`${engine.storeTag}-${id.toString(36)}`)]));
}

function* allRows(engine: LogEngine): Generator<JobRow> {
  let cursor: string | undefined;
  do {
    const page = engine.browse({}, cursor === undefined ? { limit: 200 } : { limit: 200, cursor });
    yield* page.rows;
    cursor = page.next;
  } while (cursor !== undefined);
}

/**
 * Omits the start time of a job whose lease was ended by recovery, because it depends on when recovery ran. An
 * unstarted job with a key may be the correction of such a job.
 */
function lineOf(job: ViewedJob): string {
  const { id, queue, name, state, priority, attempts, maxAttempts, runAtMs, expiresAtMs, payloadBytes } = job;
  const mayBeRecovered = job.lastError?.class === PROCESS_ENDED || (queue === KEYED_QUEUE && attempts === 0);
  const time = mayBeRecovered ? 'after its process' : runAtMs;
  return [id, queue, name, state, priority, attempts, maxAttempts, time, expiresAtMs, payloadBytes].join(' ');
}
