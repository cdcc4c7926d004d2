import {
  AFTER_DEATH_COPIES,
  DEATH_COPIES_BYTES_MAX,
  DEATHS_NAMESPACE,
  DEFAULT_RETENTION,
  listenerEntry,
  parseDeath,
  readDeathCopy,
} from '@holdfast/contract/internal';
import { openLogStore } from '@holdfast/core';
import { expect, it, onTestFinished, vi } from 'vitest';
import { LogStoreHarness } from '../../../../test/conformance/log-store-harness.js';
import { filesOf } from '../../../../test/log-store/log/golden-scenario.js';
import { EngineHarness, SHAPE } from '../../../../test/log-store/model/engine-harness.js';
import { commit, put, read } from '../../../../test/log-store/model/entry-harness.js';
import { featuresOf, retireSegments } from '../../../../test/log-store/model/segments.js';
import { scratchDirectory } from '../../../../test/log-store/thread/scratch-directory.js';
import { SimDisk } from '../../../../test/sim/sim-disk.js';
import { JobTable } from '../../state/jobs/job-table.js';
import { bytesPerLease } from '../disk-space/store-full.js';

const KIB = 1024;
const ONE_ATTEMPT = { shape: { ...SHAPE, maxAttempts: 1 } };
const KEEPS_NONE = { dead: { count: 0 } };
const NOTICES = { namespace: DEATHS_NAMESPACE, prefix: '', after: AFTER_DEATH_COPIES, limit: 1000 };

/** Claims and deletes each notice, as a worker does. */
function consumeCauses(harness: EngineHarness) {
  return read(harness, NOTICES).entries.map(({ key, value }) => {
    for (const next of [value, null]) {
      commit(harness, { writes: [put(key, next, { namespace: DEATHS_NAMESPACE })], essential: true });
    }
    return parseDeath(value)?.error?.class;
  });
}

it('is written for a corrupt payload', () => {
  const harness = new EngineHarness({ retention: KEEPS_NONE });
  harness.enqueue({ payload: '"first"' });
  harness.reopen('closed');
  harness.damage('"first"');
  harness.claim();
  expect(consumeCauses(harness)).toEqual(['PayloadUnreadable']);
});

it('survives compaction, and never sets a feature bit', () => {
  const harness = new EngineHarness({ segmentBytes: 32 * KIB, retention: KEEPS_NONE });
  harness.enqueue(ONE_ATTEMPT);
  harness.claim();
  harness.reopen('killed');
  retireSegments(harness);
  harness.reopen('crashed');
  expect(consumeCauses(harness)).toEqual(['ProcessEnded']);
  expect(new Set(featuresOf(filesOf(harness)))).toEqual(new Set([0]));
});

it.each([10, 1000])('is written and consumed after a crash on a full disk with up to %i leases', (limit) => {
  const harness = new EngineHarness({ segmentBytes: 64 * KIB, reserveBytes: 64 * KIB });
  harness.disk.capacityBytes = 512 * KIB;
  harness.advance(100);
  expect(() => {
    for (;;) harness.enqueue(...Array(10).fill(ONE_ATTEMPT));
  }).toThrow(expect.objectContaining({ code: 'STORE_FULL' }));
  const { length } = harness.claim({ limit });
  expect(length).toBeGreaterThanOrEqual(10);
  harness.reopen('killed');
  expect([consumeCauses(harness).length, harness.fatal]).toEqual([length, []]);
});

it('leaves out the copies that a full disk has no space for, so that the log opens and drains', () => {
  const harness = new EngineHarness({ segmentBytes: 64 * KIB, reserveBytes: 64 * KIB, retention: KEEPS_NONE });
  harness.disk.capacityBytes = 512 * KIB;
  harness.advance(100);
  const job = { ...ONE_ATTEMPT, payload: 'x'.repeat(8 * KIB) };
  expect(() => {
    for (;;) harness.enqueue(job);
  }).toThrow(expect.objectContaining({ code: 'STORE_FULL' }));
  const { length } = harness.claim({ limit: 1000 });
  harness.reopen('killed');
  expect([consumeCauses(harness).length, harness.fatal]).toEqual([length, []]);
  harness.advance(60_000);
  expect(() => harness.enqueue(job)).not.toThrow();
});

it('copies a limited size of payloads at once, even if that exceeds a frame', async () => {
  const store = await openLogStore({ directory: scratchDirectory(), retention: KEEPS_NONE });
  onTestFinished(() => store.close());
  const job = { queue: 'mail', name: 'send', payload: 'x'.repeat(KIB * KIB), suspended: true } as const;
  const write = { namespace: 'app', key: 'jobs', value: '' };
  const copiesMax = DEATH_COPIES_BYTES_MAX / job.payload.length;
  for (let count = 0; count <= copiesMax; count++)
    await store.commit({ writes: [{ ...write, key: `${count}`, jobs: [job] }] });
  const { entries } = await store.entries({ namespace: 'app', prefix: '', limit: 1000 });
  const error = { class: 'DependencyDead', message: '' };
  await store.commit({ writes: [write], decide: entries.map(({ jobIds }) => ({ id: jobIds[0]!, to: 'fail', error })) });
  const notices = (await store.entries(NOTICES)).entries;
  let copies = 0;
  for (const { key } of notices) if ((await readDeathCopy(store, key))?.payload === job.payload) copies++;
  expect([notices.length, copies]).toEqual([copiesMax + 1, copiesMax]);
});

it('is replaced by a log line if too little of the reserve is left', async () => {
  const warnings = vi.spyOn(process, 'emitWarning').mockReturnValue();
  onTestFinished(() => warnings.mockRestore());
  const disk = new SimDisk();
  // The clock stands still, so the reserve is never allocated.
  const harness = new LogStoreHarness({ disk, segmentBytes: 32 * KIB, diskReserveBytes: 8192 * KIB });
  onTestFinished(() => harness.close());
  const store = await harness.open();
  await store.enqueue(Array(3).fill({ queue: 'mail', name: 'send', payload: '{}', maxAttempts: 1 }));
  const [job] = await store.claim({ queues: ['mail'], limit: 3, leaseMs: 1000, worker: 'test' });
  disk.capacityBytes = 1024 * KIB;
  const reopened = await harness.reopen('killed');
  expect(await reopened.job(job!.id)).toMatchObject({ state: 'dead' });
  expect(warnings.mock.calls).toEqual([[expect.stringContaining('and 2 more ended'), expect.anything()]]);
});

it('fits into the space that each lease reserves, beside two copies of the failure, with long names', () => {
  const harness = new EngineHarness();
  const shape = { ...SHAPE, queue: 'q'.repeat(30), name: 'n'.repeat(30), maxAttempts: 1 };
  harness.enqueue({ shape });
  harness.claim({ queues: [shape.queue], worker: 'w'.repeat(80) });
  harness.reopen();
  const stored = Buffer.from(harness.storedText(), 'latin1');
  const failureAt = stored.lastIndexOf('HFRM', stored.indexOf('"endedBy":"maxAttempts"')) + 64;
  const failureBytes = 12 + stored.readUInt32LE(failureAt);
  const noticeBytes = 12 + stored.readUInt32LE(failureAt + failureBytes);
  expect(stored.toString('latin1', failureAt + failureBytes).slice(0, noticeBytes)).toContain('"maxAttempts"]');
  expect(2 * failureBytes + noticeBytes).toBeLessThanOrEqual(bytesPerLease(new JobTable(DEFAULT_RETENTION)));
});

it('is written with a copy for a cancelled job that retention deletes at once, unless the disk is full', () => {
  const retention = { cancelled: { count: 0 } };
  const harness = new EngineHarness({ segmentBytes: 64 * KIB, reserveBytes: 64 * KIB, retention });
  harness.disk.capacityBytes = 512 * KIB;
  harness.advance(100);
  const { key, ...listener } = listenerEntry('cancelled', SHAPE.queue, '', Date.UTC(2200, 0));
  commit(harness, { writes: [put(key, '', listener)] });
  harness.act('cancel', harness.ids(...harness.enqueue({ payload: '"kept"' })));
  const [copy] = read(harness, { ...NOTICES, prefix: '+', after: '' }).entries;
  expect(copy.value).toContain(btoa('"kept"'));

  const ids: number[] = [];
  expect(() => {
    for (;;) ids.push(...harness.enqueue(...Array(10).fill({})));
  }).toThrow(expect.objectContaining({ code: 'STORE_FULL' }));
  expect(harness.act('cancel', { all: { queue: SHAPE.queue, state: 'ready' } }).done).toBe(ids.length);
  harness.reopen('killed');
  expect(consumeCauses(harness).length).toBeLessThan(ids.length);
  expect(harness.fatal).toEqual([]);
});
