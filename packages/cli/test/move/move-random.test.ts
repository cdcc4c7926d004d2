import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { SeededRandom } from '@holdfast/testing';
import { expect, it } from 'vitest';
import { makeRandomLog, openFrozen } from '../harness/random-log.js';
import { DATABASES, move, unseal, viewOf } from './move-harness.js';

const SEED = Number(process.env.HOLDFAST_SEED ?? Math.floor(Math.random() * 2 ** 32));
const RUNS = Number(process.env.HOLDFAST_RUNS ?? 3);

it.for(DATABASES)(
  `moves ${RUNS} random logs into $kind and back (HOLDFAST_SEED=${SEED})`,
  { timeout: 120_000 },
  async ({ schemaFor }, context) => {
    for (let round = 0; round < RUNS; round++) {
      const parent = mkdtempSync(join(tmpdir(), 'holdfast-random-'));
      const schema = schemaFor(context);
      const seed = `HOLDFAST_SEED=${SEED + round} HOLDFAST_RUNS=1`;
      try {
        const { directory } = await makeRandomLog(parent, new SeededRandom(SEED + round));
        const back = join(parent, 'back');
        expect(await move([directory, schema.url, '--schema', schema.name]), seed).toMatchObject({ code: 0, err: '' });
        expect(await move([schema.url, back, '--schema', schema.name]), seed).toMatchObject({ code: 0, err: '' });
        await unseal(directory);
        expect(await view(back), seed).toEqual(await view(directory));
      } finally {
        rmSync(parent, { recursive: true, force: true });
      }
    }
  },
);

/** A constant random source, so that backoff does not depend on the order in which leases end. */
const EVEN = { fraction: () => 0.5, bytes: (count: number) => new Uint8Array(count).fill(1) };

/** The store's contents when opened at a fixed time. */
async function view(directory: string) {
  const store = await openFrozen(directory, EVEN);
  try {
    return await viewOf(store);
  } finally {
    await store.close();
  }
}
