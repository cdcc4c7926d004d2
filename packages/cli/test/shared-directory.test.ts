import { readdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { openLogStore } from '@holdfast/core';
import { describe, expect, it, onTestFinished } from 'vitest';
import { codeOf, start, textOf } from './harness/child.js';
import { type Ended, holdfast, jsonLines, scratchDirectory } from './harness/cli.js';
import { freeze, kill, shutDown, startSharing } from './harness/sharing-process.js';

/** Runs the built CLI, which also proves that no connection keeps the process alive. */
async function spawned(...words: readonly string[]): Promise<Ended> {
  const child = start('holdfast', words);
  const [out, err, code] = await Promise.all([textOf(child.stdout), textOf(child.stderr), codeOf(child)]);
  return { out, err, code: code ?? -1 };
}

async function json(...words: readonly string[]) {
  const { code, out, err } = await holdfast([...words, '--json']);
  expect(code, err).toBe(0);
  return JSON.parse(out);
}

/** Two processes with four ready jobs and two leased ones between them. */
async function application() {
  const directory = scratchDirectory();
  return { directory, owner: await startSharing(directory), other: await startSharing(directory) };
}

describe('while an application shares the directory', () => {
  it('changes jobs through the application, and leaves its leases alone', async () => {
    const { directory } = await application();
    const store = await openLogStore({ directory, shared: true });
    onTestFinished(() => store.close());
    const waiting = store.claim({ queues: ['reports'], limit: 1, leaseMs: 60_000, waitMs: 30_000, worker: 'w' });
    const enqueued = await spawned('enqueue', directory, 'reports', 'build', '{}');
    const [job] = await waiting;
    expect(enqueued).toMatchObject({ code: 0, out: `${job?.id}\n` });

    // biome-ignore lint/suspicious/noThenProperty: the contract's field name.
    await store.fail([{ id: job!.id, token: job!.token, then: 'dead', error: { class: 'Error', message: 'no' } }]);
    expect(await json('retry', directory, 'reports')).toMatchObject({ done: 1 });
    await json('pause', directory, 'reports');
    expect(await store.queues(['reports'])).toMatchObject([{ counts: { ready: 1 }, paused: {} }]);
    await json('resume', directory, 'reports');
    expect((await store.queues(['reports']))[0]?.paused).toBeUndefined();
    expect(await json('cancel', directory, job!.id)).toMatchObject({ done: 1 });

    const file = join(scratchDirectory(), 'jobs.jsonl');
    writeFileSync(file, '{"queue":"mail","name":"send","payload":{}}\n');
    expect(await json('import', directory, file)).toMatchObject({ created: 1 });
    expect((await json('stats', directory)).total).toMatchObject({ ready: 5, leased: 2, cancelled: 1, dead: 0 });
    expect((await json('jobs', directory, 'state:ready')).jobs).toHaveLength(5);
    expect(jsonLines((await spawned('export', directory, 'mail')).out)).toHaveLength(7);
    expect((await store.storage()).sharing?.takeovers).toEqual([]);
  });

  it('verifies, dumps and backs up the log', async () => {
    const { directory, owner } = await application();
    expect(await json('verify', directory)).toMatchObject({ verdict: { kind: 'unclosed' }, owner: { pid: owner.pid } });
    const receipts = jsonLines((await holdfast(['dump', directory])).out).filter(({ name }) => name === 'RECEIPT');
    expect(receipts).toMatchObject([
      { session: expect.any(String), skippable: true, resultBytes: expect.any(Number), leases: [] },
      { leases: [{ job: expect.any(String), token: expect.any(String) }] },
    ]);
    const target = join(scratchDirectory(), 'backup');
    await json('snapshot', directory, target);
    expect(readdirSync(target)).not.toContain('processes');
    expect((await json('stats', target)).total).toMatchObject({ ready: 4, leased: 2 });
  });

  it('rejects repair, and says what to do', async () => {
    const { directory, owner } = await application();
    const parent = scratchDirectory();
    const { code, err } = await holdfast(['repair', directory, '--to', join(parent, 'copy')]);
    expect([code, readdirSync(parent)]).toEqual([5, []]);
    expect(err).toBe(
      `holdfast: ${directory} is in use by process ${owner.pid}, and this command needs exclusive access.\n` +
        'Stop every process that uses the directory, then try again.\n',
    );
  });

  it('reads the files if the owner does not respond, and rejects changes', async () => {
    const { directory, owner } = await application();
    await freeze(owner);
    const [read, write] = await Promise.all([spawned('stats', directory), spawned('pause', directory, 'mail')]);
    expect(read).toMatchObject({ code: 0, out: expect.stringMatching(/^mail +0 +4 +2 /m) });
    expect(write).toMatchObject({ code: 3, err: expect.stringContaining('Nothing was changed') });
  });
});

describe('after the processes that shared a directory have ended', () => {
  it('repair copies the jobs without receipts or process files', async () => {
    const { directory, owner, other } = await application();
    await kill(other);
    await kill(owner);
    const target = join(scratchDirectory(), 'copy');
    expect(await holdfast(['repair', directory, '--to', target])).toMatchObject({ code: 0, err: '' });
    expect(readdirSync(target)).not.toContain('processes');
    expect((await holdfast(['dump', target])).out).not.toContain('RECEIPT');
    expect((await json('jobs', target)).jobs).toHaveLength(6);
  });

  it('changes jobs although a socket was left behind', async () => {
    const { directory, owner, other } = await application();
    await shutDown(other);
    await kill(owner);
    expect(await json('cancel', directory, 'mail')).toMatchObject({ done: 6 });
  });
});
