import { backgroundTasksOf } from '@holdfast/contract/internal';
import { describe, expect, it, vi } from 'vitest';
import { fail, type Script, stepFixture } from '../../test/steps/step-fixture.js';
import { startWorker } from '../start-worker.js';

const KEY = { key: 'order-1' };
const WAIT = { messages: ['approved'], timeoutMs: 1000 };

/** Sends messages to a job while it waits, and lets it run to its end. */
async function warningsOf(script: Script, names: string[], to?: typeof KEY) {
  const f = stepFixture(script);
  const warnings: string[] = [];
  for (const tasks of [f.store, f.faults.store].map(backgroundTasksOf))
    tasks.logger = { ...tasks.logger, warn: (line) => warnings.push(line) };
  const id = await f.start();
  for (const name of names) await f.queue.send(to ?? id, name, 'secret');
  for (let second = 0; second < 5; second++) await f.advance(1000);
  expect((await f.queue.job(id))?.state).toMatch(/completed|dead/);
  return { f, id, warnings };
}

describe('a receive that times out', () => {
  it.each([
    ['its job', {}, undefined],
    ['its key', KEY, KEY],
    ['its job, while it reads a key', KEY, undefined],
  ])('names the unread messages to %s, without their payloads', async (_, key, to) => {
    const script: Script = ({ receive }) => receive('review', { ...WAIT, ...key });
    const { id, warnings } = await warningsOf(script, ['ok', 'aproved', 'ok'], to);
    expect(warnings).toEqual([
      `Job ${id} (work/main) timed out in the step "review", which accepts "approved", but has unread messages named ` +
        '"aproved", "ok". Unless a later step receives them, check the names that you pass to send.',
    ]);
  });

  it('warns if the handler then throws, but not in a replay by another process', async () => {
    const script = vi.fn<Script>(({ receive }) => receive('review', WAIT).then(fail));
    const { f, id, warnings } = await warningsOf(script, ['aproved']);
    await f.worker.close();
    startWorker({ store: f.store, queue: 'work', clock: f.clock, handler: (_, { step }) => script(step) });
    script.mockClear();
    await f.redrive(id);
    expect(script).toHaveBeenCalledOnce();
    expect(warnings).toEqual([expect.stringContaining('named "aproved".')]);
  });

  it('warns once for a loop, and for all jobs with the same mistake', async () => {
    const script: Script = async ({ receive }) => {
      for (const round of [1, 2, 3]) await receive(`review ${round}`, WAIT);
    };
    const { f, warnings } = await warningsOf(script, ['aproved']);
    await f.queue.send(await f.start(), 'aproved');
    await f.advance(1000);
    expect(warnings).toEqual([expect.stringContaining('"review 1"')]);
  });

  it.each([
    ['a later step', ['review', 'payment']],
    ['an earlier step', ['payment', 'review']],
  ])('does not warn of the names that %s accepts', async (_, order) => {
    const script: Script = async ({ receive, run }) => {
      for (const name of order) {
        await receive(name, { ...WAIT, messages: [name === 'review' ? 'approved' : 'paid'] });
        await run(`after ${name}`, () => {});
      }
    };
    expect((await warningsOf(script, ['paid', 'paid'])).warnings).toEqual([]);
  });
});

it('a receive that gets its message does not warn of others', async () => {
  const { warnings } = await warningsOf(({ receive }) => receive('review', WAIT), ['other', 'approved']);
  expect(warnings).toEqual([]);
});
