import { mkdtempSync, readdirSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { openLogStore } from '@holdfast/core';
import { expect, it, vi } from 'vitest';
import { EXIT } from '../src/exit-code.js';
import { holdfast, scratchDirectory } from './harness/cli.js';
import { jobsOf, makeJobLog } from './harness/job-log.js';

it('restores a backup, and tells its failures apart by exit code', async () => {
  const [{ directory }, to, restored] = [await makeJobLog('closed'), scratchDirectory(), scratchDirectory()];
  await (await openLogStore({ directory, backup: { to } })).close();
  const restore = async (from, ...flags) => (await holdfast(['restore', from, restored, ...flags])).code;
  expect(await restore(scratchDirectory())).toBe(EXIT.unreadable);
  expect(await restore(to, '--at', 'noon')).toBe(EXIT.usage);
  expect(await restore(to, '--at', '2020-01-01')).toBe(EXIT.rejected);
  writeFileSync(join(to, 'head'), 'noise');
  expect(await restore(to)).toBe(EXIT.damaged);
  expect(await restore(to, '--at', new Date().toISOString())).toBe(EXIT.ok);
  expect(await jobsOf(restored)).toEqual(await jobsOf(directory));
  expect((await holdfast(['verify', restored])).code).toBe(EXIT.ok);
  expect(await restore(to)).toBe(EXIT.rejected);
});

it('lists the times that can be restored', async () => {
  const [directory, to] = [scratchDirectory(), scratchDirectory()];
  for (const size of [1, 40_000]) {
    const store = await openLogStore({ directory, backup: { to } });
    await store.enqueue([{ queue: 'mail', name: 'send', payload: 'x'.repeat(size) }]).finally(() => store.close());
  }
  const list = (...flags) => holdfast(['restore', to, '--list', ...flags]);
  const timesIn = (text) => text.match(/^\d\S+/gm);
  const times = timesIn((await list()).out);
  const { states } = JSON.parse((await list('--json')).out);
  expect(states).toEqual(times.map((time) => ({ atMs: Date.parse(time), bytes: expect.any(Number) })));
  for (const time of times)
    expect((await holdfast(['restore', to, scratchDirectory(), '--at', time])).out).toContain(`as of ${time}`);

  writeFileSync(join(to, 'data', readdirSync(join(to, 'data')).sort().at(-1)), '');
  const damaged = await list();
  expect(damaged).toMatchObject({
    code: EXIT.damaged,
    err: expect.stringContaining('latest state cannot be restored'),
  });
  expect(timesIn(damaged.out)).toEqual(times.slice(0, -1));
  expect((await list('--at', times[0])).code).toBe(EXIT.usage);
  expect((await holdfast(['restore', to])).code).toBe(EXIT.usage);
  expect((await holdfast(['restore', scratchDirectory(), '--list'])).code).toBe(EXIT.unreadable);
});

it('does not serve an empty directory in place of a backup', async () => {
  const backup = { to: scratchDirectory() };
  await (await openLogStore({ directory: scratchDirectory(), backup })).close();
  const config = join(scratchDirectory(), 'serve.json');
  writeFileSync(config, JSON.stringify({ backup }));
  expect(await holdfast(['serve', scratchDirectory(), '--sqs', '0', '--config', config])).toMatchObject({
    code: EXIT.rejected,
    err: expect.stringContaining('holdfast restore'),
  });
});

it('does not restore a log to where a deployment deletes it', async (context) => {
  context.skip(process.platform !== 'linux', 'file systems are recognized only on Linux');
  const to = scratchDirectory();
  await (await openLogStore({ directory: scratchDirectory(), backup: { to } })).close();
  const inMemory = mkdtempSync('/dev/shm/holdfast-');
  context.onTestFinished(() => {
    vi.unstubAllEnvs();
    rmSync(inMemory, { recursive: true });
  });
  for (const [name, value] of Object.entries({ NODE_ENV: 'production', VITEST: '', TMPDIR: to }))
    vi.stubEnv(name, value);
  const { code, err } = await holdfast(['restore', to, join(inMemory, 'queue')]);
  expect([code, err]).toEqual([EXIT.rejected, expect.stringMatching(/is on tmpfs.*persistent volume/s)]);
  expect(readdirSync(inMemory)).toEqual([]);
  vi.stubEnv('TMPDIR', inMemory);
  expect((await holdfast(['restore', to, join(inMemory, 'queue')])).code).toBe(EXIT.ok);
});
