import { mkdirSync } from 'node:fs';
import { join } from 'node:path';
import { type JobStore, StoreSealedError } from '@holdfast/contract';
import { type MovableStore, MoveInterruptedError } from '@holdfast/contract/moving';
import { openLogStore } from '@holdfast/core';
import { describe, expect, it, onTestFinished, type TestContext } from 'vitest';
import type { CommandContext } from '../../src/command-context.js';
import type { DashboardCommand } from '../../src/dashboard/dashboard-command.js';
import { openStore } from '../../src/dashboard/opened-store.js';
import { moveAll } from '../../src/move/move.js';
import { withMovable } from '../../src/move/open-movable.js';
import { holdfast, scratchDirectory } from '../harness/cli.js';
import { DATABASES, type DatabaseKind, move, POSTGRES, unseal } from './move-harness.js';

const JOB = { queue: 'q', name: 'n', payload: '1' };
const CLAIM = { queues: ['q'], limit: 10, leaseMs: 60_000, worker: 'w' };
const BY = { actor: 'ada' };
const SEALED = {
  code: 'STORE_SEALED',
  outcome: 'rejected',
  message: expect.stringContaining('holdfast unseal <store>'),
};
const CONTEXT = { now: Date.now, progress: { report() {}, reportCount() {} } } as unknown as CommandContext;

interface Place {
  readonly address: string;
  open(): Promise<JobStore>;
}

/** A source with one ready job, and an empty target. One of them is a log. */
async function stores(context: TestContext, { schemaFor }: DatabaseKind, isFromLog: boolean) {
  const schema = schemaFor(context);
  const directory = join(scratchDirectory(), 'log');
  const log: Place = { address: directory, open: () => openLogStore({ directory }) };
  const database: Place = { address: schema.url, open: () => schema.open() };
  const [source, target] = isFromLog ? [log, database] : [database, log];
  const [job] = await using(source, (store) => store.enqueue([JOB]));
  const flags = ['--schema', schema.name];
  return {
    schema,
    source,
    target,
    id: job!.id,
    /** Names the source in a command. */
    named: isFromLog ? [directory] : [schema.url, ...flags],
    words: [source.address, target.address, ...flags],
  };
}

async function using<Result>(place: Place, work: (store: JobStore) => Promise<Result>): Promise<Result> {
  const store = await place.open();
  return work(store).finally(() => store.close());
}

const readyIn = (place: Place) => using(place, async (store) => (await store.queues(['q']))[0]?.counts.ready);

const SOURCES = [
  { from: 'a log', database: POSTGRES, isFromLog: true },
  ...DATABASES.map((database) => ({ from: database.kind, database, isFromLog: false })),
];

describe.each(SOURCES)('a move from $from', ({ database, isFromLog }) => {
  it('seals the source, which can only be read until it is unsealed', async (context) => {
    const { source, target, schema, named, words, id } = await stores(context, database, isFromLog);
    const startedAtMs = Date.now();
    const { to } = JSON.parse((await move([...words, '--json'])).out);
    const error = await source.open().catch((thrown) => thrown);
    expect(error).toBeInstanceOf(StoreSealedError);
    expect(error).toMatchObject({ ...SEALED, target: to });
    expect(error.sealedAtMs).toBeGreaterThanOrEqual(startedAtMs);

    const notice = expect.stringContaining(`is sealed, because it was moved to ${to}`);
    expect(await holdfast(['jobs', ...named])).toEqual({ code: 0, out: expect.stringContaining(id), err: notice });
    expect(await holdfast(['pause', ...named, 'q'])).toEqual({ code: 5, out: '', err: notice });
    const command = { store: source.address, schema: schema.name, readOnly: false } as DashboardCommand;
    const { store: shown } = await openStore(command, () => {});
    await shown.close();
    expect(shown.capabilities.readOnly).toEqual({ because: notice });

    expect(await move(words)).toMatchObject({ code: 0, out: expect.stringContaining('already') });
    expect(await readyIn(target)).toBe(1);
    const unsealed = async () => JSON.parse((await holdfast(['unseal', ...named, '--json'])).out);
    expect([await unsealed(), await unsealed()]).toEqual([{ wasSealed: true, target: to }, { wasSealed: false }]);
    const claimed = await using(source, (store) => store.enqueue([JOB]).then(() => store.claim(CLAIM)));
    expect(claimed.map((job) => job.id)).toEqual([id, expect.not.stringContaining(id)]);
  });

  it('cannot be followed by a move back into the source, or to a second target', async (context) => {
    const { source, target, schema, words } = await stores(context, database, isFromLog);
    await move(words);
    const rejected = { code: 5, out: '', err: expect.stringContaining('is sealed') };
    expect(await move([target.address, source.address, '--schema', schema.name])).toEqual(rejected);
    const second = isFromLog
      ? [schema.url, '--schema', database.schemaFor(context).name]
      : [join(scratchDirectory(), 'second'), '--schema', schema.name];
    expect(await move([source.address, ...second])).toEqual(rejected);
    expect(await readyIn(target)).toBe(1);
  });

  it('leaves a seal after a failed commit only if that may have taken effect, and is then completed', async (context) => {
    const { source, target, schema, words } = await stores(context, database, isFromLog);
    const opened = <Result>({ address }: Place, work: (store: MovableStore) => Promise<Result>) =>
      withMovable(address, { schema: schema.name }, CONTEXT, work);
    const failAtCommit = (failure: (location: string) => Error) =>
      opened(source, (from) =>
        opened(target, (to) => {
          const take = to.take.bind(to);
          to.take = (contents, check) =>
            take(contents, async (copy) => {
              await check(copy);
              expect(await from.readSeal()).toBeDefined();
              throw failure(to.location);
            });
          return moveAll({ source: from, target: to, sealTarget: to.location }, CONTEXT);
        }),
      );
    await expect(failAtCommit(() => new Error('No space.'))).rejects.toThrow('No space.');
    expect(await readyIn(source)).toBe(1);

    await expect(failAtCommit((location) => new MoveInterruptedError(location, 'Reset.'))).rejects.toMatchObject({
      nextStep: expect.stringContaining('stays sealed'),
    });
    await expect(source.open()).rejects.toMatchObject(SEALED);
    expect(await move(words)).toMatchObject({ code: 0, out: expect.stringContaining('Copied') });
    await expect(source.open()).rejects.toMatchObject(SEALED);
    expect(await readyIn(target)).toBe(1);
  });
});

it.for(DATABASES)('rejects the changes of a process that still has $kind open', async (database, context) => {
  const { schema, target, named, words, id } = await stores(context, database, false);
  const store = await schema.open({ session: false });
  onTestFinished(() => store.close());
  const write = { namespace: 'app', key: 'k', value: '1' };
  await store.commit({ writes: [write] });
  const older = await schema.begin();
  expect(await move(words)).toMatchObject({ code: 0 });

  await expect(store.enqueue([JOB], { transaction: older.transaction })).rejects.toMatchObject(SEALED);
  await older.end();
  for (const call of [
    () => store.enqueue([JOB]),
    () => store.enqueue([{ ...JOB, queue: 'new', dedupe: { key: 'k' } }], { requestId: 'r' }),
    () => store.claim(CLAIM),
    () => store.commit({ writes: [write] }),
    () => store.cancel({ ids: [id] }, BY),
    () => store.remove({ ids: [id] }, BY),
  ]) {
    await expect(call()).rejects.toMatchObject(SEALED);
  }
  expect(await store.job(id)).toMatchObject({ state: 'ready' });
  await expect
    .poll(() => store.health())
    .toMatchObject({ status: 'failed', detail: expect.stringContaining(target.address) });

  await unseal(...named);
  await expect.poll(() => store.health().status).toBe('open');
  await store.enqueue([JOB]);
  expect(await store.claim(CLAIM)).toHaveLength(2);
});

it.for(DATABASES)('rejects an enqueue that has waited in $kind for the end of a move', async (database, context) => {
  const { schema, source } = await stores(context, database, false);
  const store = await schema.open({ session: false });
  onTestFinished(() => store.close());
  const { late } = await withMovable(source.address, { schema: schema.name }, CONTEXT, (from) =>
    from.readWhole(async (_, seal) => {
      const enqueued = store.enqueue([JOB]).catch((error) => error);
      await schema.hasWaitingWriter();
      await seal({ target: 'there', atMs: 1 });
      return { late: enqueued };
    }),
  );
  expect(await late).toMatchObject(SEALED);
});

it("warns that a log's backup is not sealed, and reports the seal in the commands for its files", async (context) => {
  const { source, words } = await stores(context, POSTGRES, true);
  mkdirSync(join(source.address, 'backup'));
  expect(await move(words)).toMatchObject({ code: 0, err: expect.stringContaining('backup of the log is not sealed') });
  const err = expect.stringContaining('is sealed');
  expect(await holdfast(['verify', source.address])).toMatchObject({ code: 0, err });
  expect(await holdfast(['dump', source.address])).toMatchObject({ code: 0, err });
  expect(await holdfast(['compact', source.address])).toMatchObject({ code: 5, err });
});
