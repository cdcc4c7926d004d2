import { readdirSync, readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { filesOf, openFiles } from '../../../../test/log-store/log/golden-scenario.js';
import { EngineHarness, SHAPE } from '../../../../test/log-store/model/engine-harness.js';
import { commit, put } from '../../../../test/log-store/model/entry-harness.js';
import { featuresOf, retireSegments } from '../../../../test/log-store/model/segments.js';
import { formatToken } from '../../identity.js';
import { LOG_FEATURE } from '../../log/log-record.js';
import type { Mark } from '../../state/records/mark-record.js';
import type { EngineLeaseRef } from '../engine-calls.js';

const GOLDEN = new URL('../../../../test/golden/marks-v1/', import.meta.url);

function keyed(key: string, onConflict: 'keep' | 'runOnceMore' | 'debounce' = 'keep', queue = SHAPE.queue) {
  return { shape: { ...SHAPE, queue }, group: 'g', dedupe: { key, onConflict, forMs: 0 } };
}

/** The commit changes no entry, so it writes at most the mark. */
function mark(harness: EngineHarness, { id, token }: EngineLeaseRef, state: Mark): void {
  commit(harness, { writes: [put('none', null)], mark: { id: harness.text(id), token: formatToken(token), state } });
}

/** Compaction has rewritten the jobs of the queue `moved`, but not those of `recent`. The golden log has the same. */
function logWithMarks(): EngineHarness {
  const harness = new EngineHarness({ segmentBytes: 2000 });
  for (const queue of ['moved', 'recent']) {
    harness.enqueue(...['unmarked', 'waiting', 'working'].map((key) => keyed(key, 'keep', queue)));
    const jobs = harness.claim({ queues: [queue] });
    mark(harness, jobs[1]!, 'waiting');
    mark(harness, jobs[2]!, 'working');
    harness.release(...jobs.map(({ id, token }) => ({ id, token, delayMs: 0 })));
    if (queue === 'moved') retireSegments(harness);
  }
  harness.reopen();
  return harness;
}

function goldenLog(): EngineHarness {
  const files = readdirSync(GOLDEN).map((name) => [name, readFileSync(new URL(name, GOLDEN))] as const);
  return openFiles(new Map(files), 1_700_000_100_000);
}

it.each([
  ['a new log', logWithMarks],
  ['the golden log', goldenLog],
])('replays the marks in the MARK and MOVE records of %s', (_, open) => {
  const harness = open();
  for (const queue of ['moved', 'recent']) {
    const { groups } = harness.engine.groups({ queue, limit: 1 });
    const results = harness.tryEnqueue(keyed('waiting', 'debounce', queue), keyed('working', 'debounce', queue));
    expect(results).toMatchObject([{ outcome: 'replaced' }, { outcome: 'created', state: 'scheduled' }]);
    expect(groups).toMatchObject([{ head: { id: harness.text(results[0]!.id) } }]);
  }
});

it('keeps the mark of a dead debounced job through compaction and a restart', () => {
  const harness = new EngineHarness({ segmentBytes: 2000 });
  harness.enqueue(keyed('k', 'debounce'));
  const [job] = harness.claim();
  mark(harness, job!, 'working');
  harness.fail(job!, 'dead');
  retireSegments(harness);
  harness.reopen();
  expect(harness.act('redrive', harness.ids(job!.id))).toMatchObject({ done: 1 });
  expect(harness.tryEnqueue(keyed('k', 'debounce'))).toMatchObject([{ outcome: 'created', state: 'scheduled' }]);
});

it('writes nothing for a job without a key or group, or for an unchanged mark', () => {
  const harness = new EngineHarness();
  harness.enqueue(keyed('k'));
  const [marked] = harness.claim();
  harness.enqueue({});
  const [plain] = harness.claim();
  mark(harness, marked!, 'working');
  const before = filesOf(harness);
  for (const job of [marked!, plain!]) mark(harness, job, 'working');
  for (const [name, bytes] of filesOf(harness)) expect(Buffer.compare(bytes, before.get(name)!)).toBe(0);
});

it('needs no feature bit for a mark, and sets that of followers before runOnceMore adds one', () => {
  const harness = new EngineHarness();
  harness.enqueue(keyed('k', 'runOnceMore'));
  const [job] = harness.claim();
  mark(harness, job!, 'waiting');
  harness.fail([job!]);
  expect(featuresOf(filesOf(harness)).at(-1)).toBe(LOG_FEATURE.groups);
  harness.enqueue(keyed('k', 'runOnceMore'));
  expect(featuresOf(filesOf(harness)).at(-1)).toBe(LOG_FEATURE.groups | LOG_FEATURE.debounce);
});
