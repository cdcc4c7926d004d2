import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { JobError, JobStore } from '@holdfast/contract';
import { expect, it, onTestFinished } from 'vitest';
import { DATABASES, move, type Schema, viewOf } from './move-harness.js';

const ODD = { later: ['\0\u0001', '\ud800', '😀', '\\u0000'] };
const JOB = { queue: 'mail', name: 'send', payload: '{}' };
const CLAIM = { queues: ['mail'], limit: 1, leaseMs: 60_000, worker: 'one' };
const META = { retryForMs: 5000, schedule: { key: 'nightly', tickAtMs: 1000 } };
const RUN_META = { progressAttempt: 1, ...ODD };
const ERROR = { class: 'Error', message: 'failed', stack: 'Error: failed\nerror codes: status 503' };
const DETAILS = { origin: 'handler', code: 'ECONNRESET', steps: ['charge'], endedBy: 'unrecoverable', ...ODD } as const;

async function failNext(store: JobStore, error: JobError): Promise<string> {
  const [{ id, token }] = await store.claim(CLAIM);
  await store.note([{ id, token, runMeta: RUN_META }]);
  // biome-ignore lint/suspicious/noThenProperty: a field of the store contract, never awaited
  await store.fail([{ id, token, error, then: 'dead' }]);
  return id;
}

/** Stores a dead job in the form of 0.5.0, a current one that was redriven, and a waiting one. */
async function populate(schema: Schema) {
  const store = await schema.open();
  await store.enqueue([{ ...JOB, meta: META }]);
  await failNext(store, { ...ERROR, stack: 'Error: failed', status: 503 });
  await schema.query(`update ${schema.name}.job set levels = null, meta = null, meta_of_ms = null, run_meta = null`);
  await schema.query(`update ${schema.name}.attempt set error_details = null, error_stack = '${ERROR.stack}'`);
  await store.enqueue([{ ...JOB, levels: 0b1110_0110, meta: { ...META, ...ODD }, dedupe: { key: 'one' } }]);
  await store.redrive({ ids: [await failNext(store, ERROR)] }, { actor: 'ada' });
  await failNext(store, { ...ERROR, ...DETAILS });
  await store.enqueue([{ ...JOB, maxAttempts: 5, headers: { own: '1' } }]);
  const contents = { view: await viewOf(store), groups: await store.deadGroups({}, { limit: 10 }) };
  await store.close();
  await schema.forgetWorkers();
  return contents;
}

it.for(DATABASES)('moves the facts of jobs and errors from $kind to a log and back', async ({ schemaFor }, context) => {
  const [source, target] = [schemaFor(context), schemaFor(context)];
  const parent = mkdtempSync(join(tmpdir(), 'holdfast-facts-'));
  onTestFinished(() => rmSync(parent, { recursive: true, force: true }));
  const { view, groups } = await populate(source);
  expect([...view.jobs.values()]).toMatchObject([
    { headers: { own: '1' } },
    { levels: 0b1110_0110, meta: ODD, runMeta: RUN_META, attemptLog: [{ error: ERROR }, { error: DETAILS }] },
    { levels: 0, meta: META, attemptLog: [{ error: { stack: 'Error: failed', status: 503 } }] },
  ]);

  const log = join(parent, 'log');
  expect(await move([source.url, log, '--schema', source.name])).toMatchObject({ code: 0, err: '' });
  expect(await move([log, target.url, '--schema', target.name])).toMatchObject({ code: 0, err: '' });

  const headersIn = (schema: Schema) => schema.query(`select headers from ${schema.name}.job order by number`);
  expect(await headersIn(target)).toEqual(await headersIn(source));
  const store = await target.open();
  onTestFinished(() => store.close());
  expect(await viewOf(store)).toEqual(view);
  expect(await store.deadGroups({}, { limit: 10 })).toEqual(groups);
});
