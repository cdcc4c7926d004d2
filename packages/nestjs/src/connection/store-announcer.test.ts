import { hostname } from 'node:os';
import { type RecoveryReport, type SharingProcess, type StorageReport } from '@holdfast/contract';
import { memoryStore, SeededRandom, VirtualClock } from '@holdfast/testing';
import { Logger } from '@nestjs/common';
import { Test } from '@nestjs/testing';
import { expect, it, onTestFinished, vi } from 'vitest';
import { HoldfastModule } from '../holdfast.module.js';
import { describeOpening } from './store-announcer.js';

const clean: RecoveryReport = {
  kind: 'clean',
  atMs: 0,
  tookMs: 4.6,
  segments: 1,
  bytesRead: 1_000,
  recordsReplayed: 34,
  leasesEnded: { retried: 0, dead: 0 },
  epoch: 2,
};

function reportOf(recovery: RecoveryReport): StorageReport {
  return { kind: 'log', location: '/data/queue', storeId: 's', segments: [], bytes: 0, durableSeq: '1', recovery };
}

it('reports a new store', () => {
  expect(describeOpening(reportOf({ ...clean, kind: 'new' }))).toBe('Created a new job store in /data/queue.');
});

it('reports the number of records read', () => {
  expect(describeOpening(reportOf(clean))).toBe('Opened the job store in /data/queue: 34 records read in 5 ms.');
});

it('omits the record count if nothing was read, as with a database', () => {
  expect(describeOpening(reportOf({ ...clean, recordsReplayed: 0 }))).toBe('Opened the job store in /data/queue.');
  expect(describeOpening(reportOf({ ...clean, kind: 'unclean', recordsReplayed: 0 }))).toBe(
    'Recovered the job store in /data/queue after an unclean shutdown.',
  );
});

it('reports a read-only store', () => {
  expect(describeOpening(reportOf({ ...clean, kind: 'read' }))).toBe(
    'Opened the job store in /data/queue read-only: 34 records read in 5 ms.',
  );
});

it('reports interrupted jobs and a torn commit after a crash', () => {
  const cutOff: RecoveryReport = { ...clean, kind: 'unclean', leasesEnded: { retried: 2, dead: 1 } };
  expect(describeOpening(reportOf(cutOff))).toBe(
    'Recovered the job store in /data/queue after an unclean shutdown: 34 records read in 5 ms. ' +
      'Interrupted jobs: 2 to be retried, 1 dead.',
  );
  expect(describeOpening(reportOf({ ...clean, kind: 'unclean' }))).toMatch(/read in 5 ms\.$/);
  const tornTail = { file: '1.segment', offset: 96, bytes: 12, keptAs: 'quarantine/1.torn' };
  expect(describeOpening(reportOf({ ...cutOff, tornTail }))).toContain(
    '12 bytes of an unfinished commit were moved to quarantine/1.torn.',
  );
  expect(describeOpening(reportOf({ ...cutOff, tornTail }))).not.toContain('damaged');
  expect(describeOpening(reportOf({ ...cutOff, tornTail, ambiguousTail: true }))).toContain(
    'That commit was never acknowledged, unless the disk corrupted it later.',
  );
});

it('reports the recovery only in the owner of a shared directory, and otherwise names the owner', () => {
  const own = { pid: process.pid, host: hostname() };
  const lineAmong = (...identities: (typeof own & Partial<SharingProcess>)[]) => {
    const processes = identities.map((identity, index): SharingProcess => {
      return { id: String(index), role: index === 0 ? 'owner' : 'connected', sinceMs: 0, leases: 0, ...identity };
    });
    return describeOpening({ ...reportOf({ ...clean, kind: 'new' }), sharing: { processes, takeovers: [] } });
  };
  const other = { ...own, pid: own.pid + 1 };
  const connected = (owner: string) => `Connected to the job store in /data/queue, which ${owner} owns.`;
  expect(lineAmong(own, other, { ...own, role: 'tool' })).toBe('Created a new job store in /data/queue.');
  expect(lineAmong(other, own)).toBe(connected(`process ${other.pid}`));
  expect(lineAmong({ ...own, host: 'web-2' }, own)).toBe(connected(`process ${own.pid} on web-2`));
  expect(lineAmong(own, own)).toBe(connected('another application in this process'));
});

it('logs a warning and boots when the storage report cannot be read', async () => {
  const store = memoryStore({ clock: new VirtualClock(), random: new SeededRandom(1) });
  vi.spyOn(store, 'storage').mockRejectedValue(new Error('permission denied'));
  const warn = vi.spyOn(Logger.prototype, 'warn');
  onTestFinished(() => warn.mockRestore());
  const app = await Test.createTestingModule({
    imports: [HoldfastModule.forRoot({ store: { open: async () => store } })],
  }).compile();
  onTestFinished(() => app.close());
  await app.init();
  expect(warn).toHaveBeenCalledWith(expect.stringContaining('permission denied'));
});
