// Tests what depends on the operating system: addons, locks, syncs, and renaming or removing open files. Needs only
// Node and the installed packages.
import assert from 'node:assert/strict';
import { randomBytes } from 'node:crypto';
import { appendFileSync, closeSync, mkdtempSync, openSync, readdirSync, readFileSync, rmSync } from 'node:fs';
import { createRequire } from 'node:module';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { after, test } from 'node:test';
import { setTimeout as pause } from 'node:timers/promises';
import { openLogStore, Queue, startWorker } from '@holdfast/core';
import pg from 'pg';
import { HOLDFAST, node, serve } from './processes.mjs';

/** @typedef {import('@holdfast/core').LogStore} LogStore */

const SHOP = join(import.meta.dirname, 'shop.mjs');
const OWNER = join(import.meta.dirname, 'owner.mjs');
const SMALL_SEGMENTS = { segmentBytes: 64 * 1024, retention: { completed: { count: 1 } } };
const LIMIT = { timeout: 120_000 };

console.log(`Node ${process.version} on ${process.platform}-${process.arch}`);
const root = mkdtempSync(join(tmpdir(), 'holdfast smoke ü-'));
after(() => rmSync(root, { recursive: true, force: true, maxRetries: 5 }));
let directories = 0;

test('the command prints its help and verifies a log without any addon', LIMIT, async () => {
  assert.match(holdfastWithoutAddons('--help').output, /holdfast verify/);
  const directory = await filledLog(10);
  const verified = holdfastWithoutAddons('verify', directory);
  assert.equal(verified.status, 0, verified.output);
  assert.match(holdfastWithoutAddons('repair', directory, '--to', newPath()).output, /lock addon.*could not be loaded/);
});

test('a Nest application serves its dashboard, excludes a second owner and survives kills', LIMIT, async (t) => {
  const directory = join(newPath(), 'data', 'queue');
  // The first token must also open the dashboard after a restart.
  let token;
  for (let kills = 1; kills <= 2; kills++) {
    const shop = await serve(t, SHOP, directory);
    assert.equal((await fetch(new URL('/orders', shop.address), { method: 'POST' })).status, 201);
    token ??= new URL(shop.address).searchParams.get('token');
    const headers = { authorization: `Bearer ${token}` };
    assert.match(await (await fetch(new URL('/admin/queues/', shop.address), { headers })).text(), /<script/);
    await assert.rejects(openLogStore({ directory }), { code: 'STORE_LOCKED', holderPid: shop.pid });
    assert.equal(verify(directory).owner.pid, shop.pid);
    assert.match(node(HOLDFAST, 'repair', directory, '--to', newPath()).output, new RegExp(`${shop.pid}`));
    await shop.kill();
  }
  appendFileSync(join(directory, String(segmentsIn(directory).at(-1))), 'torn write');
  await withStore({ directory }, async (store) => {
    const { recovery } = await store.storage();
    assert.equal(recovery.kind, 'unclean');
    assert.match(readFileSync(String(recovery.tornTail?.keptAs), 'latin1'), /torn write$/);
  });
  assert.equal(verify(directory).jobs.ready, 2);
});

test('a killed application restarts while the dashboard command shows its log', LIMIT, async (t) => {
  const directory = newPath();
  const first = await serve(t, SHOP, directory);
  await fetch(new URL('/orders', first.address), { method: 'POST' });
  await serve(t, HOLDFAST, 'dashboard', directory);
  await first.kill();
  await serve(t, SHOP, directory);
  assert.equal(verify(directory).jobs.ready, 1);
});

test('processes share a directory, and take over from a killed and from a closed owner', LIMIT, async (t) => {
  const options = { directory: newPath(), shared: true };
  const owner = await serve(t, OWNER, options.directory);
  const second = await openLogStore(options);
  t.after(() => second.close());
  assert.deepEqual(await sharingPids(second), [owner.pid, process.pid]);
  await fill(second, 2);
  const running = await second.claim({ queues: ['receipts'], limit: 1, leaseMs: 600_000, worker: 'smoke' });

  await Promise.all([fill(second, 100), owner.kill()]);
  assert.deepEqual(await sharingPids(second), [process.pid]);
  assert.deepEqual(await second.ack(running), ['ok']);

  await withStore(options, async (third) => {
    await Promise.all([fill(third, 100), second.close()]);
    const takeovers = (await third.storage()).sharing?.takeovers.map(({ cause }) => cause);
    assert.deepEqual(takeovers, ['closed', 'crashed']);
  });
  assert.equal(verify(options.directory).jobs.ready, 201);
});

test('a lock on the whole lock file blocks the store from opening', LIMIT, async (t) => {
  const directory = await filledLog(1);
  const core = createRequire(import.meta.url).resolve('@holdfast/core');
  const binary = `fs-native-extensions/prebuilds/${process.platform}-${process.arch}/fs-native-extensions.node`;
  const descriptor = openSync(join(directory, 'lock'), 'r+');
  t.after(() => closeSync(descriptor));
  createRequire(core)(binary).tryLock(descriptor, 0, 0, true);
  await assert.rejects(openLogStore({ directory }), { code: 'STORE_LOCKED' });
});

test('compaction removes a segment that a reader has open, and the log reopens', LIMIT, async (t) => {
  const directory = await filledLog(400);
  const oldest = String(segmentsIn(directory)[0]);
  const reader = openSync(join(directory, oldest), 'r');
  t.after(() => closeSync(reader));
  await withStore({ directory, ...SMALL_SEGMENTS }, async (store) => {
    await drain(store, { handlers: { send: () => {} } });
    while (segmentsIn(directory).includes(oldest)) await pause(20, undefined, { signal: t.signal });
  });
  await withStore({ directory }, async (store) => assert.equal((await store.storage()).recovery.kind, 'clean'));
});

test('a backup opens while its source is in use', LIMIT, async () => {
  const [directory, linked, copied] = [newPath(), newPath(), newPath()];
  await withStore({ directory, ...SMALL_SEGMENTS }, async (store) => {
    await fill(store, 200);
    assert.ok((await store.snapshot(linked)).linkedBytes > 0);
    holdfast('snapshot', directory, copied);
    const last = openSync(join(directory, String(segmentsIn(directory).at(-2))), 'r');
    await assertOpensWith(200, linked, copied).finally(() => closeSync(last));
  });
});

test('repair writes a log that opens', LIMIT, async () => {
  const repaired = newPath();
  holdfast('repair', await filledLog(200), '--to', repaired);
  await assertOpensWith(200, repaired);
});

test('move copies a log to PostgreSQL and back', LIMIT, async (t) => {
  const url = process.env.HOLDFAST_TEST_POSTGRES_URL;
  if (url === undefined) return t.skip('HOLDFAST_TEST_POSTGRES_URL is not set');
  const schema = `holdfast_smoke_${randomBytes(6).toString('hex')}`;
  const pool = new pg.Pool({ connectionString: url });
  t.after(() => pool.query(`drop schema if exists ${schema} cascade`).finally(() => pool.end()));
  const moved = newPath();
  holdfast('move', await filledLog(200), url, '--schema', schema);
  holdfast('move', url, moved, '--schema', schema);
  await assertOpensWith(200, moved);
});

for (const isolation of ['thread', 'process']) {
  test(`a handler runs in a separate ${isolation}`, LIMIT, async () => {
    const file = join(import.meta.dirname, 'isolated-handlers.mjs');
    await withStore({ directory: newPath() }, async (store) => {
      assert.equal(await drain(store, { isolation, file }), 'sent');
    });
  });
}

function newPath() {
  return join(root, String(++directories));
}

/** @param {string} directory */
function segmentsIn(directory) {
  return readdirSync(directory)
    .filter((name) => name.endsWith('.segment'))
    .sort();
}

/** @param {LogStore} store */
async function sharingPids(store) {
  return (await store.storage()).sharing?.processes.map(({ pid }) => pid);
}

/** @param {string[]} args */
function holdfastWithoutAddons(...args) {
  return node('--no-addons', HOLDFAST, ...args);
}

/** @param {string[]} args of a command that must succeed */
function holdfast(...args) {
  const { status, stdout, output } = node(HOLDFAST, ...args);
  assert.equal(status, 0, output);
  return stdout;
}

/** @param {string} directory */
function verify(directory) {
  return JSON.parse(holdfast('verify', directory, '--json'));
}

/**
 * @param {Parameters<typeof openLogStore>[0]} options
 * @param {(store: LogStore) => Promise<void>} use
 */
async function withStore(options, use) {
  const store = await openLogStore(options);
  await use(store).finally(() => store.close());
}

/**
 * @param {LogStore} store
 * @param {number} jobs
 */
async function fill(store, jobs) {
  const queue = new Queue('receipts', { store });
  for (let done = 0; done < jobs; done += 10) {
    await Promise.all(Array.from({ length: Math.min(10, jobs - done) }, () => queue.enqueue('send', 'x'.repeat(1000))));
  }
}

/** @param {number} jobs */
async function filledLog(jobs) {
  const directory = newPath();
  await withStore({ directory, ...SMALL_SEGMENTS }, (store) => fill(store, jobs));
  return directory;
}

/**
 * Processes all waiting jobs and one more. Resolves with the result of that one.
 *
 * @param {LogStore} store
 * @param {object} workerOptions
 */
async function drain(store, workerOptions) {
  const queue = new Queue('receipts', { store });
  const { id } = await queue.enqueue('send', 'last');
  const worker = startWorker({ store, queue: 'receipts', ...workerOptions });
  return queue.waitFor(id).finally(() => worker.close());
}

/**
 * @param {number} jobs
 * @param {string[]} logs
 */
async function assertOpensWith(jobs, ...logs) {
  for (const directory of logs) {
    await withStore({ directory }, async () => assert.equal(verify(directory).jobs.ready, jobs));
  }
}
