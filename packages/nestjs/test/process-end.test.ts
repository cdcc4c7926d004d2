import { openLogStore } from '@holdfast/core';
import { expect, it } from 'vitest';
import { ChildProgram } from './child-program.js';
import { compileScript } from './compile-program.js';
import { temporaryDirectory } from './temporary-directory.js';

const script = await compileScript('stubborn-app.ts');

/** Starts `programs/stubborn-app.ts` and waits until its endless job is running. */
async function startStubbornApp(QUEUE_DIRECTORY: string): Promise<ChildProgram> {
  const program = new ChildProgram(script, { QUEUE_DIRECTORY, ENQUEUE: 'yes' });
  await Promise.all([program.waitForOutput(/^up$/), program.waitForOutput(/endless job began/)]);
  return program;
}

it('SIGTERM releases an endless job without counting the attempt, and the process exits', async () => {
  const directory = temporaryDirectory();
  const program = await startStubbornApp(directory);
  program.signal('SIGTERM');
  expect(await program.ended).toBe('SIGTERM');
  expect(await program.waitForOutput(/was returned to the queue/)).toMatch(
    /Job \S+ \(work\/endless\), attempt 1 of 20,/,
  );
  const store = await openLogStore({ directory });
  expect((await store.storage()).recovery).toMatchObject({ kind: 'clean', leasesEnded: { retried: 0, dead: 0 } });
  const [job] = (await store.browse({ queue: 'work' }, { limit: 10 })).rows;
  expect(job).toMatchObject({ state: 'ready', attempts: 0 });
  await store.close();
}, 60_000);

it('app.close() alone lets the process exit', async () => {
  const program = await startStubbornApp(temporaryDirectory());
  program.signal('SIGUSR2');
  expect(await program.ended).toBe(0);
}, 60_000);

it('SIGKILL counts the attempt despite a six-hour timeout, frees the directory, and the job runs again', async () => {
  const directory = temporaryDirectory();
  const program = await startStubbornApp(directory);
  program.signal('SIGKILL');
  expect(await program.ended).toBe('SIGKILL');
  const again = new ChildProgram(script, { QUEUE_DIRECTORY: directory });
  await again.waitForOutput(/endless job began/);
  again.signal('SIGTERM');
  await again.ended;
  expect(await again.waitForOutput(/was returned to the queue/)).toMatch(/attempt 2 of 20,/);
}, 60_000);

it('the boot fails if a running process holds the directory, naming the directory and the pid', async () => {
  const directory = temporaryDirectory();
  const program = await startStubbornApp(directory);
  const second = new ChildProgram(script, { QUEUE_DIRECTORY: directory });
  expect(await second.ended).not.toBe(0);
  await second.waitForOutput(new RegExp(`${directory} is in use by process ${program.pid}, and is not shared`));
}, 60_000);

it('a new application waits for the old one to shut down, then continues its job', async () => {
  const directory = temporaryDirectory();
  const program = await startStubbornApp(directory);
  const next = new ChildProgram(script, { QUEUE_DIRECTORY: directory, LOCK_WAIT_MS: '45000' });
  await next.waitForOutput(
    new RegExp(`in use by process ${program.pid}\\. Waiting up to 45000 ms for it to be released\\.`),
  );
  program.signal('SIGTERM');
  await program.ended;
  await next.waitForOutput(/endless job began/);
}, 60_000);
