import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import { openLogStore } from '@holdfast/core';
import { describe, expect, it, onTestFinished } from 'vitest';
import { usesParallelClaims } from '../../../src/worker/worker-options.js';
import { Child } from './child-process.js';
import { scratchDirectory } from './scratch-directory.js';

describe('a store and its process', () => {
  it("rejects a second process and reports the first one's PID", async () => {
    const directory = scratchDirectory();
    const holder = new Child('hold-store.mjs', directory);
    await holder.until('open');
    await expect(openLogStore({ directory })).rejects.toMatchObject({ code: 'STORE_LOCKED', holderPid: holder.pid });
    holder.kill();
    await holder.ended;
    const store = await openLogStore({ directory });
    await store.close();
  });

  it('works as usual under node --watch, which posts messages from every thread', { timeout: 60_000 }, async () => {
    const program = join(import.meta.dirname, 'children', 'work-in-watch-mode.mjs');
    const watcher = spawn(process.execPath, ['--watch', program, scratchDirectory()]);
    // SIGTERM, so that the watcher ends the program too.
    onTestFinished(() => void watcher.kill());
    const [line] = await once(createInterface({ input: watcher.stdout }), 'line');
    expect(line).toBe(JSON.stringify({ results: [2, 4, 6, 2, 4, 6].map((result) => [result, 1]), problems: [] }));
  });

  it('keeps every confirmed job after a kill, and counts the interrupted attempt', async () => {
    const directory = scratchDirectory();
    const child = new Child('enqueue-until-killed.mjs', directory);
    await child.until(2000);
    child.kill();
    expect(await child.ended).toBe('SIGKILL');
    const store = await openLogStore({ directory });
    onTestFinished(() => store.close());
    expect((await store.storage()).recovery).toMatchObject({ kind: 'unclean', leasesEnded: { retried: 1, dead: 0 } });
    const [poisonId, ...ids] = child.lines;
    expect(await store.job(poisonId!)).toMatchObject({ attempts: 1, attemptLog: [{ outcome: 'processEnded' }] });
    const jobs = await Promise.all(ids.map((id) => store.job(id)));
    expect(jobs.filter((job) => job?.state !== 'ready')).toEqual([]);
  });

  it('declares its thread, so that busy workers keep two calls pending', async () => {
    const store = await openLogStore({ directory: scratchDirectory() });
    onTestFinished(() => store.close());
    expect(usesParallelClaims(store, 100)).toBe(true);
  });

  it('lets the process exit after close', async () => {
    const child = new Child('close-and-end.mjs', scratchDirectory());
    expect(await child.ended).toBe(0);
    expect(child.lines).toEqual(['closed, 0 claimed']);
  });

  it('lets the process exit without close, and loses nothing', async () => {
    const directory = scratchDirectory();
    const child = new Child('forget-to-close.mjs', directory);
    expect(await child.ended).toBe(0);
    const store = await openLogStore({ directory });
    onTestFinished(() => store.close());
    expect(await store.job(child.lines[0]!)).toMatchObject({ state: 'ready' });
  });

  it('keeps the process alive while a claim waits', async () => {
    const child = new Child('wait-for-job.mjs', scratchDirectory());
    expect(await child.ended).toBe(0);
    expect(child.lines).toEqual(['claimed 1']);
  });

  it('keeps the process alive while a call waits for the engine to restart', async () => {
    const child = new Child('lose-thread.mjs', scratchDirectory());
    expect(await child.ended).toBe(0);
    expect(child.lines).toEqual(['enqueued ready, open']);
  });
});
