import { errorSummary } from '@holdfast/contract/internal';
import { MemoryStore, SeededRandom, VirtualClock } from '@holdfast/testing';
import { expect, it, onTestFinished } from 'vitest';
import { z } from 'zod';
import { z as z3 } from 'zod/v3';
import { Operator } from '../operator/start-operator.js';
import { Queue } from '../producer/queue.js';
import { startWorker } from '../start-worker.js';
import { toJobError } from './job-error.js';

const CALL = 'Invalid `prisma.order.create()` invocation';
const PROBLEM = 'Unique constraint failed on the fields: (`number`)';
const PRISMA = `\n${CALL} in\n/app/orders.ts:12:5\n\n${'  9 const a = 1;\n'.repeat(40)}→ 12 await create(\n${PROBLEM}`;
const invalidOrder = (zod, lines = [1]) => zod.object({ lines: zod.array(zod.string()) }).safeParse({ lines }).error;

it.each([
  [new Error(' One line '), ' One line '],
  [new Error('\r\nNo route\r\nDetails'), 'No route'],
  [new Error('Invalid order:\n  - no lines\n  - no buyer'), 'Invalid order: - no lines - no buyer'],
  [new Error(JSON.stringify({ error: 'busy' }, null, 2)), '{ "error": "busy" }'],
  [new Error('Failed query\nparams: 1', { cause: new Error('Deadlock') }), 'Failed query (caused by Deadlock)'],
  [new Error(`\n${CALL}:\n\n\n${PROBLEM}`), `${PROBLEM} (${CALL})`],
  [new Error(`\n\u001b[31m${CALL}\u001b[39m:\n\n${PROBLEM}`), `${PROBLEM} (${CALL})`],
  [new Error('Not saved', { cause: new Error(PRISMA) }), `Not saved (caused by ${PROBLEM} (${CALL}))`],
  [new Error(`Not saved: ${PRISMA}`), `Not saved: ${PROBLEM} (${CALL})`],
  [invalidOrder(z), 'Invalid input: expected string, received number (at lines.0)'],
  [invalidOrder(z3), 'Expected string, received number (at lines.0)'],
  [z.literal('a').safeParse(1).error, 'Invalid input: expected "a"'],
  [invalidOrder(z3, Array(500).fill(1)), expect.stringMatching(/^Expected .*\(at lines.4\); …$/)],
])('summarizes error %#', (error, summary) => {
  expect(errorSummary(toJobError(error).message)).toEqual(summary);
});

it.each([
  [PRISMA, `${PROBLEM} (${CALL})`],
  [invalidOrder(z3).message, 'Expected string, received number (at lines.0)'],
  ['Bad key:\nfirst-half\nsecond-half', expect.stringMatching(/^Bad key:( \[redacted\])+$/)],
])('shows the summary of message %# in every list', async (message, summary) => {
  const clock = new VirtualClock();
  const store = new MemoryStore({ clock, random: new SeededRandom(1) });
  onTestFinished(() => store.close());
  const queue = new Queue('q', { store });
  const payload = { secret: 'first-half\nsecond-half' };
  const save = () => Promise.reject(new Error(message));
  async function parent(_, { step }) {
    await step.spawn('child', [queue.draft('save', payload, { maxAttempts: 1 })]);
    await step.run('save', save, { backoff: { kind: 'fixed', baseMs: 1e7, jitter: 'none' } });
  }
  startWorker({ store, clock, queue: 'q', handlers: { save, parent } });
  const { id } = await queue.enqueue('parent', payload);
  await clock.advance(60_000);

  const { jobs, flows, errors } = new Operator({ store, clock, warn() {} }).views;
  const { rows } = await jobs.list({});
  const { members } = await flows.show((await queue.steps(id))[0].flowId);
  const { groups } = await errors.list({}, { limit: 1 });
  const shown = [rows[0].lastError, rows[1].lastError, members[0].error, groups[0].example];
  expect(shown.map((error) => error.message)).toEqual(Array(4).fill(summary));
  const search = async (text) => (await errors.list({ text }, { limit: 1 })).groups;
  expect(await search(groups[0].example.message.slice(0, 8))).toEqual(groups);
  expect(await search('half')).toEqual([]);
});
