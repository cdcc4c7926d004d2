import { readdirSync, readFileSync, rmSync, statSync } from 'node:fs';
import { dirname, join } from 'node:path';
import type { JobStore } from '@holdfast/contract';
import { NodeFileSystem } from '@holdfast/core/internal/log';
import { createTar } from 'nanotar';
import { backupSettings } from '../../packages/core/src/log-store/backup/backup-options.js';
import { Copier } from '../../packages/core/src/log-store/backup/copier.js';
import { openBackup } from '../../packages/core/src/log-store/backup/open-backup.js';
import { NEW_DATA } from './additions.js';
import { type ExpectedData, recorded } from './expected-data.js';
import type { Release } from './release.js';
import { type Database, restoreDatabase } from './restore-database.js';
import { restoreLog } from './restore-log.js';
import { leasesEnded, type RestoredStore } from './restored-store.js';

const LEASE_MS = 60_000;
const NO_BACKOFF = { kind: 'fixed', baseMs: 0 } as const;
const BY = { actor: 'ada' };

/** @returns the log, its backup and their expected data */
export async function recordLog(previous: Release): Promise<Record<string, unknown>> {
  const copy = await restoreLog(previous, ageOf(previous.json('log.expected.json')));
  const parent = dirname(copy.directory);
  return withStore(copy, async (store) => {
    const added = await addNewData(store, copy);
    const backUp = startBackup(copy.directory, join(parent, 'backup'), copy);
    await backUp();
    const backupPointMs = copy.clock.now();
    const expected = { ...(await leaseAgain(store, added)), backupPointMs };
    await backUp();
    // The store is still open, so its files are those that a killed process leaves.
    return {
      'log.tar.gz': pack(parent, 'log'),
      'backup.tar.gz': pack(parent, 'backup'),
      'log.expected.json': expected,
    };
  });
}

/** @returns the dump and its expected data */
export async function recordDatabase(database: Database, previous: Release): Promise<Record<string, unknown>> {
  const expectedFile = `${database.name}.expected.json`;
  const copy = await restoreDatabase(database, previous, ageOf(previous.json(expectedFile)));
  return withStore(copy, async (store) => {
    const expected = await leaseAgain(store, await addNewData(store, copy));
    const dump = database.dump(copy.url, copy.schema).replaceAll(copy.schema, 'holdfast_released');
    return { [`${database.name}.sql.gz`]: dump, [expectedFile]: expected };
  });
}

/** A recording continues as soon as the last leases of the previous one have ended, so the old data hardly ages. */
function ageOf({ jobs, writtenAtMs }: ExpectedData): number {
  return jobs['new.leased']!.attemptLog[0]!.startedAtMs + LEASE_MS + 1000 - writtenAtMs;
}

async function withStore<Result>(copy: RestoredStore, use: (store: JobStore) => Promise<Result>): Promise<Result> {
  try {
    const store = await copy.open();
    return await use(store).finally(() => store.close());
  } finally {
    await copy.remove();
  }
}

/** What is expected of the old data stays as it was, so a build that misreads it fails the tests. */
async function addNewData(store: JobStore, { expected, clock }: RestoredStore): Promise<ExpectedData> {
  const added = { ...expected, writtenAtMs: clock.now() };
  await leasesEnded(store);
  for (const [key, write] of Object.entries(NEW_DATA)) {
    if (!(key in expected)) Object.assign(added, { [key]: await write(store, clock) });
  }
  const newQueues = (await store.queues())
    .filter(({ name }) => !expected.queues.some((queue) => queue.name === name))
    .filter(({ counts }) => Object.values(counts).some((count) => count > 0))
    .map((queue) => recorded(queue, expected.queues[0]) as typeof queue);
  return { ...added, queues: [...expected.queues, ...newQueues].sort((a, b) => (a.name < b.name ? -1 : 1)) };
}

/** Opening the copy has ended the three recorded leases. This replaces their jobs with equal ones, and leases those. */
async function leaseAgain(store: JobStore, expected: ExpectedData): Promise<ExpectedData> {
  const ids = expected.then.staleLeases.map(({ id }) => id);
  await store.remove({ ids }, BY);
  const jobs = { ...expected.jobs };
  const staleLeases = [];
  for (const [label, job] of Object.entries(jobs).filter(([, { id }]) => ids.includes(id))) {
    const {
      queue,
      name,
      maxAttempts,
      progress,
      attemptLog: [attempt],
    } = job;
    const { base64 } = job.payload as { base64?: string };
    const payload = base64 === undefined ? job.payload : Buffer.from(base64, 'base64');
    await store.enqueue([{ queue, name, payload, maxAttempts, backoff: NO_BACKOFF }]);
    const [leased] = await store.claim({ queues: [queue], limit: 1, leaseMs: LEASE_MS, worker: attempt!.worker });
    const { id, token, enqueuedAtMs } = leased!;
    if (progress) await store.note!([{ id, token, progress }]);
    const { leasedAtMs } = (await store.leases(100)).find((lease) => lease.id === id)!;
    jobs[label] = { ...job, id, enqueuedAtMs, attemptLog: [{ ...attempt!, startedAtMs: leasedAtMs }] };
    staleLeases.push({ id, token });
  }
  // Claims and notes do not wait for the disk, but these calls do.
  await store.pause('running', BY);
  await store.resume('running', BY);
  // biome-ignore lint/suspicious/noThenProperty: The recorded files have this key.
  return { ...expected, jobs, then: { ...expected.then, staleLeases, lastToken: staleLeases.at(-1)!.token } };
}

/**
 * Starts a new backup without its thread, which cannot follow the copy's clock.
 * @returns a function that brings it up to date. The first call also saves a restore point.
 */
function startBackup(directory: string, to: string, { clock }: RestoredStore): () => Promise<void> {
  const settings = backupSettings(new NodeFileSystem(), directory, { to });
  const parts = openBackup(directory, settings.address);
  rmSync(parts.local.folder, { recursive: true });
  for (const folder of [parts.local.folder, to]) parts.fileSystem.createDirectory(folder);
  const copier = new Copier({ ...parts, clock, settings, warn: (_, message) => console.warn(message) });
  return () => copier.runRound(false);
}

function pack(parent: string, folder: string): Uint8Array {
  const paths = readdirSync(join(parent, folder), { recursive: true, encoding: 'utf8' }).sort();
  return createTar(
    [folder, ...paths.map((path) => `${folder}/${path}`)].map((name) =>
      statSync(join(parent, name)).isDirectory() ? { name } : { name, data: readFileSync(join(parent, name)) },
    ),
  );
}
