import { backgroundTasksOf } from '@holdfast/contract/internal';
import { expect, it, onTestFinished, vi } from 'vitest';
import { FlowFixture } from '../../test/flows/flow-fixture.js';

it.each([
  ['is too large', 'x'.repeat(300_000)],
  ['cannot be encoded', () => {}],
])('warns when dependants read a result that %s', async (_, result) => {
  const errors = vi.spyOn(process, 'emitWarning').mockReturnValue();
  onTestFinished(() => errors.mockRestore());
  const f = new FlowFixture();
  const warn = vi.fn();
  backgroundTasksOf(f.store).logger = { ...console, warn };
  const { id, jobs } = await f.flows.enqueue(f.diamond());
  const seen: Record<string, unknown> = {};
  await f.work(id, async ({ name }, context) => {
    seen[name] = await context.dependencies();
    return name === 'a' ? result : undefined;
  });
  expect(seen.b).toEqual({ a: { jobId: jobs.a, state: 'completed', resultLost: true } });
  expect(errors).toHaveBeenCalledOnce();
  expect(warn.mock.calls).toEqual([[expect.stringContaining('without the result of its dependency work/a')]]);
});
