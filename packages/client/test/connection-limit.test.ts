import { beforeEach, describe, expect, it, vi } from 'vitest';
import { controlTime, openPage, startServer, until, watch } from './stream-server.js';

let origin: string;
let url: string;
let accept: Awaited<ReturnType<typeof startServer>>['accept'];
let fetched: ReturnType<typeof controlTime>;
beforeEach(async () => {
  ({ origin, url, accept } = await startServer());
  fetched = controlTime();
});

const { locks } = navigator;
const advance = (ms) => vi.advanceTimersByTimeAsync(ms);

/** Follows jobs one after another, and sends each an update. */
async function open(count) {
  const jobs = [];
  while (jobs.length < count) {
    const page = watch(url);
    jobs.push({ ...page, ...(await accept()).send({ values: [1], cursor: 'one' }) });
    await page.update(0);
  }
  return jobs;
}

const polls = (jobs) => jobs.filter(({ query }) => query.poll === '1');

it('has no limit outside a browser', async () => {
  expect(polls(await open(8))).toEqual([]);
});

it('resolves a relative URL as fetch does', async () => {
  openPage(origin);
  watch('jobs/1?a=b#c');
  expect((await accept()).url).toBe('/app/jobs/1?a=b');
});

describe.each([
  ['with Web Locks', { locks }, 3],
  ['without Web Locks', {}, 1],
  [
    'that may not use Web Locks',
    { locks: { request: () => Promise.reject(new DOMException('', 'SecurityError')) } },
    1,
  ],
])('a page %s', (_, navigator, streams) => {
  let page: ReturnType<typeof openPage>;
  beforeEach(() => {
    page = openPage(origin, navigator);
  });

  it('polls for a further job each second, until a stream ends', async () => {
    const jobs = await open(streams + 1);
    const last = jobs.at(-1);
    expect(polls(jobs)).toEqual([last]);
    last.response.end();
    await advance(999);
    expect(fetched).toHaveBeenCalledTimes(streams + 1);
    await advance(1);
    const second = (await accept()).send({ cursor: 'one' }, { values: [2], cursor: 'two' });
    expect(second.query).toEqual({ after: 'one', poll: '1' });
    await last.update(1);
    await jobs[0].leave();
    await advance(1000);
    expect((await accept()).query).toEqual({ after: 'two' });
    expect(last.updates).toMatchObject([{ all: [1] }, { all: [1, 2], connected: true }]);
  });

  it('sends one poll at a time, and reports an outage to those that wait', async () => {
    await open(streams);
    const jobs = [watch(url), watch(url), watch(url)];
    await accept();
    await advance(44_999);
    expect(fetched).toHaveBeenCalledTimes(streams + 1);
    await advance(1);
    for (const job of jobs) expect(await job.update(0)).toMatchObject({ connected: false });
  });

  it('passes the connection to the next poll, also if the server does not end one', async () => {
    const unended = (await open(streams + 1)).at(-1);
    const [gone] = [watch(`${url}?job=gone`), watch(`${url}?job=next`)];
    await gone.leave();
    await advance(250);
    await unended.closed;
    expect((await accept()).query).toEqual({ job: 'next', poll: '1' });
    expect(unended.updates).toHaveLength(1);
  });

  it('polls while it is hidden, and holds nothing while it is frozen', async () => {
    const [job] = await open(1);
    page.document.hidden = true;
    page.emit('visibilitychange');
    await job.closed;
    await advance(1000);
    const poll = await accept();
    expect(poll.query).toEqual({ after: 'one', poll: '1' });
    page.emit('freeze');
    await poll.closed;
    await until(async () => (await locks.query()).held.every(({ name }) => !name.includes(origin)));
    page.document.hidden = false;
    await advance(1000);
    expect((await accept()).query).toEqual({ after: 'one' });
    expect(job.updates).toHaveLength(1);
  });
});

it('takes only a poll without an update for a lost connection', async () => {
  openPage(origin).document.hidden = true;
  const timers = vi.spyOn(globalThis, 'setTimeout');
  const [job] = await open(1);
  timers.mockClear();
  job.response.end();
  await until(() => timers.mock.calls.some(([, ms]) => ms === 1000));
  timers.mockRestore();
  expect(job.updates).toHaveLength(1);
  await advance(1000);
  (await accept()).response.end('retry: 1000\n\n');
  expect(await job.update(1)).toMatchObject({ connected: false });
});
