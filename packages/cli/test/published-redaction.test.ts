import { openLogStore, Queue } from '@holdfast/core';
import { HoldfastAdminModule, type HoldfastAdminSettings, HoldfastModule, logStore } from '@holdfast/nestjs';
import { NestFactory } from '@nestjs/core';
import { expect, it } from 'vitest';
import { ServedDashboard } from './dashboard/served-dashboard.js';
import { holdfast, scratchDirectory } from './harness/cli.js';

const PAYLOAD = JSON.stringify({ patient: { ward: 'north', diagnosis: 'measles' } });
const PATHS = { redactPaths: ['patient.diagnosis'] };

/** A closed log with a schedule and a retrying job, whose error quotes the diagnosis. */
async function clinic() {
  const directory = scratchDirectory();
  const store = await openLogStore({ directory });
  await store.enqueue([{ queue: 'mail', name: 'letter', payload: PAYLOAD }]);
  const [{ id, token }] = await store.claim({ queues: ['mail'], limit: 1, leaseMs: 60_000, worker: 'w' });
  const error = { class: 'Error', message: 'No template for measles' };
  // biome-ignore lint/suspicious/noThenProperty: a field of the store contract, never awaited
  await store.fail([{ id, token, error, then: { retryInMs: 3_600_000 } }]);
  await new Queue('mail', { store }).schedule('daily', {
    cron: '0 3 * * *',
    name: 'letter',
    payload: JSON.parse(PAYLOAD),
  });
  await store.close();
  const run = async (command: string, ...words: string[]) => (await holdfast([command, directory, ...words])).out;
  return { directory, id, run };
}

/** Boots an application with this dashboard, and stops it. */
async function deploy(directory: string, settings: HoldfastAdminSettings, path = '/') {
  const imports = [
    HoldfastModule.forRoot({ store: logStore({ directory }), scheduler: false }),
    HoldfastAdminModule.forRoot({ path, ...settings }),
  ];
  const app = await NestFactory.createApplicationContext({ module: class Clinic {}, imports }, { logger: false });
  await app.close();
}

it("hides a stopped application's redactPaths in every command but export", async () => {
  const { directory, id, run } = await clinic();
  await deploy(directory, PATHS);
  await deploy(directory, {}, '/another-dashboard');
  for (const words of [
    ['show-job', id],
    ['jobs'],
    ['jobs', '--by-error'],
    ['show-schedule', 'mail', 'daily'],
    ['schedules'],
  ]) {
    const out = await run(words[0]!, ...words.slice(1), '--json');
    expect(out, words.join(' ')).toContain('[redacted]');
    expect(out, words.join(' ')).not.toContain('measles');
  }
  expect(await run('export')).toContain('measles');
  await deploy(directory, {});
  expect(await run('show-job', id)).toContain('measles');
});

it('hides the whole payload of an application that has a redact function, but not the rest of an error', async () => {
  const { directory, id, run } = await clinic();
  await deploy(directory, { redact: (job) => job });
  const out = await run('show-job', id, '--json');
  expect(out).toContain('No template for [redacted]');
  expect(out).not.toMatch(/north|measles/);
});

it('applies the paths in holdfast dashboard, which follows a change and publishes nothing', async () => {
  const { directory, id } = await clinic();
  await deploy(directory, PATHS);
  const served = await ServedDashboard.start(directory);
  await served.enter();
  const page = async () => (await served.get(`/api/v1/jobs/${id}`)).text + (await served.get('/api/v1/jobs')).text;
  expect((await page()).match(/north|measles/g)).toEqual(['north']);
  expect(await served.json('jobs?q=measles')).toMatchObject({ rows: [] });
  await deploy(directory, { redactPaths: ['patient.ward'] });
  await expect.poll(async () => new Set((await page()).match(/north|measles/g))).toEqual(new Set(['measles']));
});
