import type { JobStore } from '@holdfast/contract';
import { Flows, type Job, Queue, type StepContext, startWorker } from '@holdfast/core';
import type { Page } from '@playwright/test';
import { expect, test } from '../fixtures/app.js';
import { expectLoaded } from '../fixtures/page-load.js';

const HOUR_MS = 3_600_000;
const RETRIES = { maxAttempts: 5, backoff: { kind: 'fixed', baseMs: HOUR_MS, jitter: 'none' } } as const;

function fail(): never {
  throw new Error('Declined');
}

const handlers = {
  succeeds: () => {},
  fails: fail,
  sleeps: (_: Job, { step }: StepContext) => step.sleep('rest', HOUR_MS),
  receives: (_: Job, { step }: StepContext) =>
    step.receive('review', { key: 'order', messages: ['yes'], timeoutMs: HOUR_MS }),
  spawns: (_: Job, { step }: StepContext) => step.spawn('pack', [{ queue: 'shop', name: 'unhandled', payload: null }]),
  retriesStep: (_: Job, { step }: StepContext) => step.run('ship', fail, RETRIES),
  diesInStep: (_: Job, { step }: StepContext) => step.run('ship', fail, { maxAttempts: 1 }),
  retriesTwoSteps: (_: Job, { step }: StepContext) =>
    Promise.all(['ship', 'bill'].map((name) => step.run(name, fail, RETRIES))),
};

/** Leaves jobs in every state, and waiting for every reason. @returns the id of a flow with a retrying job */
async function fill(store: JobStore): Promise<string> {
  const queue = new Queue('shop', { store, defaults: { maxAttempts: 1 } });
  await queue.pauseGroup('paused');
  for (const name of Object.keys(handlers)) await queue.enqueue(name, null);
  const completed = await queue.enqueue('succeeds', null);
  await queue.enqueue('fails', null, RETRIES);
  await queue.enqueue('fails', null, { delayMs: HOUR_MS });
  await queue.enqueue('fails', null, { group: 'paused' });
  await queue.enqueue('unhandled', null, { expiresInMs: 1 });
  const after = (options: object) => ({
    first: queue.draft('fails', null, options),
    second: queue.draft('succeeds', null, { after: ['first'] }),
  });
  const flows = new Flows({ store });
  await flows.enqueue(after({}));
  const { id } = await flows.enqueue(after(RETRIES));
  const worker = startWorker({ store, queue: 'shop', handlers });
  for (const event of ['failed', 'dead', 'stepFailed'] as const) worker.on(event, () => {});
  const counts = { ready: 2, leased: 0, scheduled: 9, completed: 2, dead: 4, cancelled: 1 };
  await expect.poll(async () => (await store.queues(['shop']))[0]?.counts).toEqual(counts);
  await worker.close();
  // The history still counts its completion.
  await store.remove({ ids: [completed.id] }, { actor: 'ada' });
  return id;
}

/** Navigates as a link does, which is much faster than loading the dashboard again. */
async function open(page: Page, href: string): Promise<void> {
  await page.evaluate((url) => history.pushState(null, '', url), href);
}

/** The links that show a number, with that number. */
function figuresOn(page: Page): Promise<{ href: string; count: number }[]> {
  return page.locator('a[href*="/jobs"], a[href*="/dead"]').evaluateAll((links: HTMLAnchorElement[]) =>
    links.flatMap(({ href, textContent }) => {
      // A link with `job` opens one job, and shows its id or age.
      const alone = href.includes('job=') ? null : /^\D*(\d+)\D*$/.exec(textContent);
      const [, count] = /(\d+)\s(?:dead |retrying )?jobs?\b/.exec(textContent) ?? alone ?? [];
      return count === undefined ? [] : { href, count: Number(count) };
    }),
  );
}

/** The number of jobs that the page lists, one by one or in groups. */
function listedJobs(page: Page): Promise<number> {
  return page
    .locator('tr[data-row]')
    .evaluateAll((rows) =>
      rows.reduce((sum, row) => sum + Number(row.querySelector('[data-noun]')?.textContent ?? 1), 0),
    );
}

test('every figure that is a link counts the jobs that it opens', { tag: ['@main', '@postgres'] }, async ({
  page,
  app,
}) => {
  const flow = await fill(app.store);
  await app.enqueue('mail', [{}, {}, {}]);
  await app.lease('mail', 1);
  await page.goto(app.url);
  const figures = new Map<string, Set<number>>();
  const collect = async (path: string, awaited: string | RegExp, ...expanded: (string | RegExp)[]) => {
    await open(page, app.url + path);
    for (const name of expanded) await page.getByRole('main').getByText(name).first().click();
    await expect(page.getByRole('link', { name: awaited, exact: true }).first()).toBeVisible();
    await expectLoaded(page);
    for (const { href, count } of await figuresOn(page)) figures.getOrInsert(href, new Set()).add(count);
  };
  await collect('queues', 'shop');
  await collect('queue?name=shop', 'unhandled', 'Jobs by step', 'Job names');
  await collect('jobs', 'shop 17');
  await collect('jobs?state=retrying&view=errors', /^View \d jobs/, /^Declined/);
  await collect('jobs?state=upcoming&sort=due', 'shop');
  await collect('dead', /^View \d job/, /^Declined/);
  await collect(`flow?id=${flow}`, '1 retrying');
  expect(figures.size).toBeGreaterThan(25);

  for (const [href, counts] of figures) {
    await open(page, href);
    await expect(
      page
        .locator('tr[data-row]')
        .first()
        .or(page.getByText(/^No (\w+ )?jobs?\b/)),
    ).toBeVisible();
    expect.soft([...counts], href).toEqual([await listedJobs(page)]);
  }
});
