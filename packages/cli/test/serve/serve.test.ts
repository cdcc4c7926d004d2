import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { HISTORY_NAMESPACE } from '@holdfast/contract/internal';
import { Queue } from '@holdfast/core';
import { expect, it, onTestFinished } from 'vitest';
import { codeOf } from '../harness/child.js';
import { holdfast, scratchDirectory } from '../harness/cli.js';
import { callSqs, connectBeanstalk, STORES, serve } from './served-gateway.js';

async function complete(address: string, count: number): Promise<void> {
  const call = connectBeanstalk(address);
  for (let done = 0; done < count; done++) {
    await call('put 0 0 60 1', '1');
    const [, id] = (await call('reserve')).split(' ');
    await call();
    expect(await call(`delete ${id}`)).toBe('DELETED');
  }
}

it.for(STORES)('follows the stored retention of $kind unless the file sets one', async ({ place }, context) => {
  const { words, open } = place(context);
  await (await open({ retention: { completed: { count: 2 } } })).close();
  const config = join(scratchDirectory(), 'gateway.json');
  writeFileSync(config, '{"retention":{"completed":{"count":4}}}');
  // This command deletes nothing itself.
  const stats = async () => JSON.parse((await holdfast(['stats', ...words, '--json'])).out).queues;
  for (const [completed, flags] of [
    [2, []],
    [4, ['--config', config]],
  ] as const) {
    const { child, beanstalk } = await serve([...words, ...flags]);
    await complete(beanstalk, 5);
    await expect.poll(stats, { timeout: 25_000, interval: 250 }).toMatchObject([{ counts: { completed } }]);
    child.kill('SIGTERM');
    expect(await codeOf(child)).toBe(0);
  }
});

it.for(STORES)('warns of the option in the file that $kind ignores', async ({ kind, place }, context) => {
  const config = join(scratchDirectory(), 'gateway.json');
  writeFileSync(config, JSON.stringify({ migrate: true, backup: { to: scratchDirectory() } }));
  const { code, err } = await holdfast(['serve', ...place(context).words, '--sqs', '0', '--config', config]);
  const ignored = kind === 'the log' ? 'migrate' : 'backup';
  expect([code, err]).toEqual([0, expect.stringMatching(new RegExp(`^"${ignored}" in \\S+ is ignored.*\n$`))]);
});

it('shares a log with an application, handles its schedules, and records history until SIGTERM', async (context) => {
  const { words, open } = STORES[0]!.place(context);
  const store = await open();
  onTestFinished(() => store.close());
  const { child, beanstalk, errors } = await serve(words);
  await complete(beanstalk, 1);
  await new Queue('default', { store }).schedule('tick', { everyMs: 1000 });
  const call = connectBeanstalk(beanstalk);
  expect(await call('reserve')).toMatch(/^RESERVED /);
  await call('quit');
  child.kill('SIGTERM');
  expect([await codeOf(child), await errors]).toEqual([0, '']);
  const { entries } = await store.entries!({ namespace: HISTORY_NAMESPACE, prefix: '', limit: 100 });
  expect(entries.map(({ key }) => key).join()).toContain('default');
});

it('requires signatures if the variables are set', async () => {
  const { sqs } = await serve([scratchDirectory()], { HOLDFAST_SQS_KEY: 'dummy', HOLDFAST_SQS_SECRET: 'dummy' });
  expect(await callSqs(sqs, 'ListQueues', {})).toMatchObject({ status: 403 });
});

it('exits with 3 and closes the log if a port is in use', async () => {
  const { sqs } = await serve([scratchDirectory()]);
  const directory = scratchDirectory();
  const { code, err } = await holdfast(['serve', directory, '--beanstalk', new URL(sqs).port]);
  expect([code, err]).toEqual([3, expect.stringMatching(/EADDRINUSE.*--beanstalk/s)]);
  expect((await holdfast(['verify', directory])).out).toMatch(/^Clean/m);
});

it('loads neither Nest nor a database driver for a log', async () => {
  const { child, errors } = await serve([scratchDirectory()], { NODE_DEBUG: 'esm' });
  child.kill('SIGTERM');
  expect(new Set((await errors).match(/(?<=packages\/)(gateway|nestjs|sql-store)\b|@nestjs/g))).toEqual(
    new Set(['gateway']),
  );
});

it('in production, creates no log on tmpfs and warns of an existing one, unless the file sets acceptDataLoss', async (context) => {
  context.skip(process.platform !== 'linux', 'file systems are recognized only on Linux');
  const directory = mkdtempSync('/dev/shm/holdfast-');
  onTestFinished(() => rmSync(directory, { recursive: true }));
  const config = join(scratchDirectory(), 'gateway.json');
  writeFileSync(config, '{"acceptDataLoss":true}');
  const production = { NODE_ENV: 'production', VITEST: '', TMPDIR: scratchDirectory() };
  await expect(serve([directory], production)).rejects.toThrow(/is on tmpfs.*acceptDataLoss/s);
  const owner = await serve([directory, '--config', config], production);
  const peer = await serve([directory], production);
  peer.child.kill('SIGTERM');
  expect(await peer.errors).toContain(`${directory} is on tmpfs`);
  owner.child.kill('SIGTERM');
  expect(await owner.errors).toBe('');
});
