import { inColumns } from '../../../src/log-store/engine/enqueue/engine-jobs.js';
import { SimInode } from '../../sim/sim-inode.js';
import { allJobs, compact, stage, YEAR_MS } from '../model/compaction/staged-store.js';
import { captureIn, EngineHarness, newCapture, resultOf, SHAPE } from '../model/engine-harness.js';

const HOUR_MS = 3_600_000;
const ERROR = {
  class: 'RangeError',
  message: 'no such street',
  stack: 'RangeError: no such street\n    at find (a.js:1)',
};

/** Explicit, so that the same jobs are retained even if a later version changes the defaults. */
const GOLDEN_RETENTION = {
  completed: { count: 3, ageMs: 2 * HOUR_MS },
  cancelled: { count: 50, ageMs: null },
  dead: { count: 50, ageMs: null },
  queues: { brief: { completed: { count: 50, ageMs: HOUR_MS }, dead: { count: 50, ageMs: HOUR_MS } } },
} as const;

/** A request that the test repeats after opening the golden log. */
export const GOLDEN_REQUEST = { id: 'order-4711', fingerprint: '0123456789abcdef0123456789abcdef' } as const;

/** Writes every record kind in each of its variants, and stops while a job is still leased. */
export function runGoldenScenario(): EngineHarness {
  const harness = stage({ retention: GOLDEN_RETENTION });
  remember(harness, GOLDEN_REQUEST);
  keepWindow(harness);
  for (let round = 0; round < 8; round++) {
    harness.enqueue({ shape: { ...SHAPE, queue: 'late' }, payload: `"${'late'.repeat(80)}"` });
    harness.ack(...harness.claim({ queues: ['late'] }));
  }
  compact(harness);
  // No timer runs from here on, so compaction cannot remove the following records.
  endAttempts(harness);
  passAges(harness);
  act(harness);
  dedupe(harness);
  remember(harness, { ...GOLDEN_REQUEST, id: 'order-4712' });
  harness.claim({ limit: 1, worker: 'ends with the process' });
  return harness;
}

/** The jobs that a store shows after opening, and the time at which it was opened. */
export interface GoldenView {
  readonly wallMs: number;
  readonly jobs: readonly object[];
}

export function viewAfterOpen(harness: EngineHarness): GoldenView {
  const wallMs = harness.clock.now();
  harness.reopen('killed');
  return { wallMs, jobs: JSON.parse(JSON.stringify(allJobs(harness))) as object[] };
}

/** Returns the contents of each segment, by file name. */
export function filesOf(harness: EngineHarness): Map<string, Uint8Array> {
  const files = [...harness.disk.directory('/store').current].filter(([name]) => name.endsWith('.segment'));
  return new Map(files.map(([name, { current }]) => [name, Uint8Array.from(current)]));
}

/** Leaves a dedupe window whose job has completed and is no longer retained. */
function keepWindow(harness: EngineHarness): void {
  const windows = { ...SHAPE, queue: 'windows' };
  harness.enqueue({ shape: windows, dedupe: { key: 'report-1', onConflict: 'keep', forMs: YEAR_MS } });
  harness.ack(...harness.claim({ queues: ['windows'] }));
  harness.enqueue(...[1, 2, 3, 4].map(() => ({ shape: windows })));
  harness.ack(...harness.claim({ queues: ['windows'] }));
}

function endAttempts(harness: EngineHarness): void {
  harness.enqueue(
    { payload: '"retried"', extras: { headers: { traceparent: '00-1-2-01', language: 'de' }, timeoutMs: 5000 } },
    { payload: new Uint8Array([0, 255, 128]) },
    { payload: '"dies"' },
    { payload: '"withdrawn"' },
    { payload: '"released"' },
  );
  const [retried, bytes, dies, withdrawn, released] = harness.claim({ worker: 'worker-2' }).slice(-5);
  const lines = [{ atMs: 1, text: 'half of it is there' }];
  harness.note({ ...retried!, note: { progress: '{"done":1}', lines, droppedLines: 0 } });
  harness.note({ ...retried!, note: { progress: '0.5', lines: [], droppedLines: 3 } });
  harness.fail(retried!, { retryInMs: YEAR_MS }, ERROR);
  harness.ack({ ...bytes!, result: new Uint8Array([1, 2, 3]) });
  harness.fail(dies!, 'dead', ERROR);
  harness.fail(withdrawn!, 'cancel', { class: 'CancelJob', message: 'the order was withdrawn' });
  harness.release({ ...released!, delayMs: YEAR_MS });
}

/** Advances the clock so that jobs expire and finished jobs age out of retention. */
function passAges(harness: EngineHarness): void {
  const brief = { ...SHAPE, queue: 'brief' };
  harness.enqueue({ shape: brief }, { shape: brief }, { shape: { ...SHAPE, queue: 'late' }, expiresInMs: HOUR_MS });
  const [dies, done] = harness.claim({ queues: ['brief'] });
  harness.fail(dies!, 'dead', ERROR);
  harness.ack(done!);
  harness.clock.stall(HOUR_MS + 60_000);
  harness.settle();
}

function act(harness: EngineHarness): void {
  const by = { actor: 'olga', reason: 'as the customer asked' };
  const [dead, waits, ready, gone, shown, leaves] = harness.enqueue(
    { shape: { ...SHAPE, queue: 'acts' } },
    ...[1, 2, 3, 4, 5].map(() => ({ shape: { ...SHAPE, queue: 'acts', priority: 4 }, delayMs: YEAR_MS })),
  );
  harness.fail(harness.claim({ queues: ['acts'] })[0]!, 'dead', ERROR);
  harness.act('redrive', harness.ids(dead!), by);
  harness.act('runNow', harness.ids(ready!), by);
  harness.act({ kind: 'reprioritise', priority: 9 }, harness.ids(waits!, ready!), by);
  harness.act('cancel', harness.ids(waits!), by);
  harness.act('remove', harness.ids(gone!), by);
  harness.act({ kind: 'transfer', queue: 'elsewhere' }, harness.ids(leaves!), by);
  harness.clone(shown!, '"changed"', by);
  harness.pause('acts', undefined, by);
  harness.resume('acts', by);
  harness.pause('acts', 2 * YEAR_MS, by);
}

function dedupe(harness: EngineHarness): void {
  const work = (onConflict: 'keep' | 'replace' | 'runOnceMore', payload: string) => ({
    shape: { ...SHAPE, queue: 'keys' },
    payload,
    dedupe: { key: 'cart-7', onConflict, forMs: YEAR_MS },
  });
  harness.tryEnqueue(work('keep', '"first"'));
  harness.tryEnqueue({ ...work('replace', '"replaces"'), delayMs: HOUR_MS });
  harness.tryEnqueue(work('replace', '"replaces again"'));
  harness.claim({ queues: ['keys'] });
  harness.tryEnqueue(work('runOnceMore', '"once more"'));
}

function remember(harness: EngineHarness, request: { readonly id: string; readonly fingerprint: string }): void {
  const result = newCapture();
  const jobs = [{ shape: SHAPE, payload: '"asked for once"', delayMs: YEAR_MS }];
  harness.engine.enqueue(inColumns(jobs, request), captureIn(result));
  harness.settle();
  resultOf(result);
}

/** Opens the given segment files with the current engine. */
export function openFiles(
  files: ReadonlyMap<string, Uint8Array>,
  wallMs: number,
  liveSessions: readonly string[] = [],
): EngineHarness {
  const harness = new EngineHarness({ retention: GOLDEN_RETENTION, segmentBytes: 2000, liveSessions });
  const directory = harness.disk.directory('/store');
  for (const name of filesOf(harness).keys()) directory.change({ kind: 'remove', name });
  for (const [name, bytes] of files) {
    const inode = new SimInode();
    inode.write(0, bytes);
    inode.sync();
    directory.change({ kind: 'create', name, inode });
  }
  directory.sync();
  harness.clock.setWall(wallMs - harness.clock.now());
  harness.reopen('killed');
  return harness;
}
