import { EventEmitter, once } from 'node:events';
import { Queue, type StreamContext, startWorker } from '@holdfast/core';
import { expectAccessible } from '../fixtures/accessibility.js';
import { expect, test } from '../fixtures/app.js';

const lines = (from: number, count: number) =>
  Array.from({ length: count }, (_, index) => `Compiled module ${from + index} of the application\n`);

test("a job's page follows its output as text, through a retry", { tag: '@main' }, async ({
  page,
  app: { store, url },
}) => {
  const build = new EventEmitter();
  const handler = async (_: unknown, { stream, signal }: StreamContext) => {
    build.removeAllListeners('output').on('output', stream).emit('started');
    await once(build, 'done', { signal });
  };
  const write = (...values: unknown[]) => values.map((value) => build.emit('output', value));
  const queue = new Queue('builds', { store, defaults: { maxAttempts: 1 } });
  const { id } = await queue.enqueue('build', { commit: '3b408ed' });
  const worker = startWorker({ store, queue: 'builds', handler });
  // The invalid value below would otherwise print a warning.
  worker.on('error', () => {});
  await once(build, 'started');
  const panel = page.getByRole('complementary', { name: 'Job' });
  const output = panel.getByRole('region', { name: 'Output' });
  const showLatest = panel.getByRole('button', { name: 'Show latest' });
  const distanceToEnd = () => output.evaluate((box) => box.scrollHeight - box.scrollTop - box.clientHeight);
  try {
    await page.goto(`${url}jobs?job=${id}`);
    await expect(panel).toContainText('3b408ed');
    await expect(panel).not.toContainText('Output');

    write('<img src=x> ', '\u001b[31mred \u202eevil pass', 'word=hunter2 ', { stage: 2 }, 'x'.repeat(3000));
    await expect(output).toContainText('<img src=x> \\u001b[31mred \\u202eevil password=[redacted] {"stage":2} xxx');
    await expect(panel.getByRole('heading', { name: 'Output 5 values' })).toBeVisible();
    expect(await output.evaluate((box) => box.scrollWidth - box.clientWidth)).toBe(0);

    write(...lines(0, 1000));
    await expect(output).toContainText('module 999');
    await expect(panel).toContainText('Earlier output is not shown.');
    expect(await distanceToEnd()).toBeLessThan(2);

    await output.press('PageUp');
    await expect(showLatest).toBeVisible();
    const read = await output.textContent();
    write(...lines(1000, 100), Number.NaN);
    await expect(panel).toContainText(/Output 1,105 values.*The output is incomplete/);
    expect(await output.textContent()).toBe(read);
    await expect(showLatest).toContainText('Output has changed');
    await expectAccessible(page, "a job's output");
    await showLatest.press('Enter');
    await expect(output).toContainText('module 1099');
    await expect(output).toBeFocused();
    expect(await distanceToEnd()).toBeLessThan(2);

    await output.press('Home');
    await expect(showLatest).toBeVisible();
    build.emit('error', new Error('The compiler crashed'));
    await expect(panel).toContainText('The compiler crashed');
    await Promise.all([once(build, 'started'), queue.redrive([id])]);
    write('Second build');
    await expect(output).toHaveText('Second build');
    await expect(panel).not.toContainText(/Earlier output|incomplete|Show latest/);
  } finally {
    build.emit('done');
    await worker.close();
  }
});
