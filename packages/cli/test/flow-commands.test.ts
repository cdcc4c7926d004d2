import { UnrecoverableError } from '@holdfast/contract';
import { Flows, openLogStore, Queue, startWorker } from '@holdfast/core';
import { expect, it, onTestFinished } from 'vitest';
import { holdfast, scratchDirectory } from './harness/cli.js';

const HOSTILE = 'a\u001b[2J';

/** An application with a flow of three jobs in a row. Once `work` is called, the first run of `resize` dies. */
async function application(shared: boolean) {
  const directory = scratchDirectory();
  const store = await openLogStore({ directory, shared });
  onTestFinished(() => store.close());
  const media = new Queue('media', { store });
  const flows = new Flows({ store });
  const drafts = {
    [HOSTILE]: media.draft('fetch', {}),
    resize: media.draft('resize', {}, { after: [HOSTILE] }),
    notify: media.draft('notify', {}, { after: ['resize'] }),
  };
  const { id, jobs } = await flows.enqueue(drafts, { name: 'thumbnail' });
  const runs: string[] = [];
  const handler = ({ name }: { name: string }) => {
    if (runs.push(name) === 2) throw new UnrecoverableError('Not an image');
  };
  return {
    ...{ store, media, flows, id, jobs, runs },
    run: (command: string, ...words: string[]) => holdfast([command, directory, ...words], { env: { USER: 'bo' } }),
    until: (state: string) => expect.poll(async () => (await flows.get(id))?.state, { timeout: 20_000 }).toBe(state),
    work() {
      const worker = startWorker({ store, queue: 'media', handler });
      onTestFinished(async () => void (await worker.close()));
    },
  };
}

it.each([true, false])('lists and shows flows while an application runs (shared: %s)', async (shared) => {
  const { run, flows, media, id } = await application(shared);
  const batch = await flows.openBatch({ callback: media.draft('report', {}) });
  const { out } = await run('flows', 'running');
  expect(out).toMatch(new RegExp(`^${id} +flow +thumbnail +running +3 +0 +0 +0 +\\S+Z$`, 'm'));
  expect(out).toMatch(new RegExp(`^${batch.id} +batch \\(not sealed\\)`, 'm'));
  expect(JSON.parse((await run('flows', '--limit=1', '--json')).out)).toMatchObject({ flows: [{}], hasMore: true });
  expect((await run('flows', 'dead')).err).toBe('No flow matches.\n');
  expect((await run('show-flow', id)).out).toMatch(/^resize .* scheduled \(waits for jobs\) +a\\u001b\[2J$/m);
});

it('shows the cause of a dead flow first, and retries the flow', async () => {
  const { run, work, until, runs, id, jobs } = await application(true);
  work();
  await until('dead');
  expect(await run('show-flow', id, '--limit=1')).toMatchObject({
    out: expect.stringMatching(/^resize .* dead .* UnrecoverableError: Not an image$/m),
    err: 'Showing 1 of 3 jobs. Use --limit to see more.\n',
  });
  expect((await run('retry', jobs.notify)).out).toContain('because it died with a job that it depends on');
  expect((await run('retry-flow', id, '--reset-failed-step')).out).toBe('Retried 1 job.\n');
  await until('completed');
  expect(runs).toEqual(['fetch', 'resize', 'resize', 'notify']);
});

it('cancels a flow', async () => {
  const { run, store, id, jobs } = await application(true);
  expect((await run('cancel-flow', id, '--reason', 'mistake')).out).toBe('Cancelled 3 jobs.\n');
  expect((await store.job(jobs.notify))!.acts).toMatchObject([{ act: 'cancel', actor: 'cli:bo', reason: 'mistake' }]);
});

it('deletes a flow once it has ended', async () => {
  const { run, flows, id } = await application(true);
  expect(await run('remove-flow', id)).toMatchObject({ code: 5, err: expect.stringMatching(/cancel/i) });
  await run('cancel-flow', id);
  expect((await run('remove-flow', id)).out).toBe('Deleted the flow and 3 jobs.\n');
  expect(await flows.get(id)).toBeUndefined();
});

it('rejects an unknown flow or state', async () => {
  const { run } = await application(true);
  for (const command of ['show-flow', 'retry-flow', 'cancel-flow', 'remove-flow']) {
    expect(await run(command, 'nothing')).toMatchObject({ code: 5, err: expect.stringContaining('"nothing"') });
  }
  expect(await run('flows', 'failed')).toMatchObject({
    code: 2,
    err: expect.stringContaining("'running', 'completed'"),
  });
});
