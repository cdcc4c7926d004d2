import { expect, it, vi } from 'vitest';
import type { CompactionResult } from '../../../../src/log-store/engine/engine-calls.js';
import { captureIn, EngineHarness, type HarnessOptions, newCapture, resultOf, SHAPE } from '../engine-harness.js';
import { allEntries, commit, put } from '../entry-harness.js';

const KIB = 1024;

function start(harness: EngineHarness) {
  const result = newCapture<CompactionResult>();
  harness.engine.compact(captureIn(result));
  harness.engine.endTurn();
  return result;
}

function compact(harness: EngineHarness, meanwhile = () => {}): CompactionResult {
  const result = start(harness);
  for (let step = 0; step < 1000 && result.called === 0; step++) {
    meanwhile();
    harness.advance(2);
  }
  return resultOf(result);
}

/** Several segments of live jobs, with one removed job in the last. */
function withRemovedJob(options: HarnessOptions = {}): EngineHarness {
  const harness = new EngineHarness({ segmentBytes: 64 * KIB, ...options });
  for (let job = 0; job < 60; job++) harness.enqueue({ payload: `live ${job} `.padEnd(4 * KIB) });
  harness.act('remove', harness.ids(...harness.enqueue({ payload: 'secret' })));
  return harness;
}

it('erases all that was deleted, also from records shared with live jobs, and a power cut brings nothing back', () => {
  const harness = new EngineHarness();
  const [gone, kept] = harness.enqueue({ payload: 'secret-payload', dedupe: { key: 'secret-key', forMs: 60_000 } }, {});
  const [first, second] = harness.claim();
  const lines = [{ atMs: 1, text: 'secret-line' }];
  harness.note({ ...first!, note: { progress: '"secret-progress"', lines, droppedLines: 0 } });
  harness.fail(first!, { retryInMs: 0 }, { class: 'Error', message: 'secret-error' });
  harness.ack({ ...harness.claim()[0]!, result: 'secret-result' }, { ...second!, result: 'kept' });
  harness.act('remove', harness.ids(gone!));
  for (const payload of ['secret-replaced', 'new'])
    harness.enqueue({ payload, dedupe: { key: 'k', onConflict: 'replace' } });
  commit(harness, { writes: [put('secret-entry', 'secret-value'), put('kept', 'secret-overwritten')] });
  commit(harness, { writes: [put('secret-entry', null), put('kept', 'new')] });
  expect(new Set(harness.storedText().match(/secret-[a-z]{3}/g)).size).toBe(10);

  expect(compact(harness)).toEqual({ skippedFiles: [] });
  expect(harness.storedText()).not.toContain('secret');
  harness.reopen('crashed');
  expect(harness.storedText()).not.toContain('secret');
  expect(harness.job(kept!)).toMatchObject({ result: 'kept' });
  expect(harness.claim()).toMatchObject([{ payload: 'new' }]);
  expect(allEntries(harness)).toMatchObject([{ key: 'kept', value: 'new' }]);
});

it('serves claims meanwhile, and ends although jobs and further requests keep arriving', () => {
  const harness = withRemovedJob();
  compact(harness, () => {
    harness.enqueue({ payload: 'x'.repeat(8 * KIB) }, { shape: { ...SHAPE, queue: 'other' } });
    expect(harness.ack(...harness.claim({ queues: ['other'] }))).toEqual(['ok']);
    start(harness);
  });
  expect(harness.storedText()).not.toContain('secret');
});

it('erases a job that an earlier request had already copied', () => {
  const harness = withRemovedJob({ compactionStepJobs: 1 });
  const earlier = start(harness);
  while (harness.engine.storage().compaction!.movedJobs === 0) harness.advance(1);
  harness.act('remove', harness.ids(1));
  compact(harness);
  expect(earlier).toMatchObject({ called: 1, error: undefined });
  expect(harness.storedText()).not.toContain('live 0 ');
});

it('does not depend on deletions in the background, and lists the files that it leaves', () => {
  const harness = withRemovedJob();
  vi.spyOn(harness.files, 'removeInBackground').mockImplementation(() => {});
  harness.files.createDirectory('/store/quarantine');
  const skippedFiles = ['/store/quarantine/tail', '/store/repair-report.json'];
  for (const file of skippedFiles) harness.files.open(file, 'create').close();
  expect(compact(harness)).toEqual({ skippedFiles });
  expect(harness.storedText()).not.toContain('secret');
});

it('rejects on a full disk, and needs space for only a part of the log', () => {
  const harness = withRemovedJob({ reserveBytes: 64 * KIB });
  harness.advance(1000);
  harness.reopen('closed');
  harness.disk.capacityBytes = harness.disk.usedBytes + 8 * KIB;
  expect(() => compact(harness)).toThrow(/the disk has space for only/);
  harness.disk.capacityBytes += 150 * KIB;
  compact(harness);
  expect(harness.storedText()).not.toContain('secret');
});

it('rejects if a live job is unreadable', () => {
  const harness = withRemovedJob();
  harness.damage('live 30 ');
  expect(() => compact(harness)).toThrow(expect.objectContaining({ code: 'COMPACTION_FAILED' }));
  harness.act('remove', harness.ids(31));
  compact(harness);
});

it('rejects while a segment cannot be deleted', () => {
  const harness = withRemovedJob();
  const rename = harness.files.rename.bind(harness.files);
  const spy = vi.spyOn(harness.files, 'rename').mockImplementation((from, to) => {
    if (to.includes('.gone')) throw new Error('EPERM');
    rename(from, to);
  });
  expect(() => compact(harness)).toThrow(/0000000001.segment: it cannot be deleted/);
  spy.mockRestore();
  compact(harness);
  expect(harness.storedText()).not.toContain('secret');
});

it('rejects when the engine closes or fails', () => {
  const harness = withRemovedJob();
  expect(() => compact(harness, () => harness.close())).toThrow(expect.objectContaining({ code: 'STORE_CLOSED' }));
  harness.reopen();
  vi.spyOn(harness.files, 'syncDirectory').mockImplementation(() => {
    throw new Error('EIO');
  });
  expect(() => compact(harness)).toThrow(expect.objectContaining({ code: 'STORE_FAILED' }));
});
