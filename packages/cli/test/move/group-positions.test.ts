import { join } from 'node:path';
import { openLogStore } from '@holdfast/core';
import { expect, it, onTestFinished } from 'vitest';
import { holdfast, scratchDirectory } from '../harness/cli.js';
import { MYSQL, move, POSTGRES } from './move-harness.js';

const JOB = { queue: 'q', name: 'n', payload: '', group: 'a' };
const KEYED = { ...JOB, dedupe: { key: 'k', onConflict: 'replace' } } as const;

async function expectOrderKept(copy: (source: string, target: string) => Promise<void>): Promise<void> {
  const [directory, target] = [scratchDirectory(), join(scratchDirectory(), 'new')];
  const source = await openLogStore({ directory });
  const [replaced, first] = await source.enqueue([KEYED, JOB, KEYED, KEYED]);
  await source.close();
  await copy(directory, target);
  const store = await openLogStore({ directory: target });
  onTestFinished(() => store.close());
  for (const { id } of [first!, replaced!, ...(await store.enqueue([JOB]))]) {
    expect((await store.groups({ queue: 'q', limit: 1 })).groups).toMatchObject([{ head: { id } }]);
    await store.remove({ ids: [id] }, { actor: 'operator' });
  }
}

it('keeps the position of a replaced job through a repair', () =>
  expectOrderKept(async (source, target) => {
    expect(await holdfast(['repair', source, '--to', target])).toMatchObject({ code: 0 });
  }));

it.for([
  ['PostgreSQL', POSTGRES],
  ['MySQL', MYSQL],
] as const)('keeps it through a move to %s and back', ([, database], context) =>
  expectOrderKept(async (source, target) => {
    const { url, name } = database.schemaFor(context);
    expect(await move([source, url, '--schema', name])).toMatchObject({ code: 0 });
    expect(await move([url, target, '--schema', name])).toMatchObject({ code: 0 });
  }),
);
