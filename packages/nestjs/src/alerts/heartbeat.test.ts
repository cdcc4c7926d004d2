import { backgroundTasksOf, HISTORY_NAMESPACE } from '@holdfast/contract/internal';
import { memoryStore, SeededRandom, VirtualClock } from '@holdfast/testing';
import { expect, it, onTestFinished, vi } from 'vitest';
import { startHeartbeat } from './heartbeat.js';

const URL = 'http://127.0.0.1/swordfish';

/** Starts one process for each URL. */
function setUp(urls: string[]) {
  const clock = new VirtualClock();
  const store = memoryStore({ clock, random: new SeededRandom(1) });
  const tasks = backgroundTasksOf(store);
  tasks.logger = { log() {}, error() {} };
  const fetch = vi.spyOn(globalThis, 'fetch').mockResolvedValue(new Response());
  onTestFinished(() => fetch.mockRestore());
  const loops = urls.map((url) => startHeartbeat(store, url, clock));
  const requestsIn = async (ms: number) => {
    fetch.mockClear();
    await clock.advance(ms);
    return fetch.mock.calls.map(([url]) => url).sort();
  };
  return { clock, store, tasks, fetch, loops, requestsIn };
}

it('requests each URL four times a minute, for as long as one of its processes runs', async () => {
  const { loops, store, requestsIn } = setUp([URL, URL, URL, `${URL}2`]);
  const expected = [...Array(4).fill(URL), ...Array(4).fill(`${URL}2`)];
  expect(await requestsIn(59_000)).toEqual(expected);
  for (const loop of loops.slice(0, 2)) loop.stop();
  expect(await requestsIn(60_000)).toEqual(expected);
  const { entries } = await store.entries({ namespace: HISTORY_NAMESPACE, prefix: '', limit: 10 });
  expect(JSON.stringify(entries)).not.toContain('swordfish');
});

it('reports a failing monitor although the processes take turns, until it recovers', async () => {
  const { fetch, tasks, requestsIn } = setUp([URL, URL, URL]);
  fetch.mockResolvedValue(new Response(null, { status: 404 }));
  expect((await requestsIn(119_000)).length).toBeLessThanOrEqual(8);
  expect(tasks.failing[0]).toMatchObject({ message: 'alerts.heartbeatUrl responded with HTTP status 404.' });
  fetch.mockResolvedValue(new Response());
  await requestsIn(60_000);
  expect(tasks.failing).toEqual([]);
});

it('continues after the clock is set back, and stops while the store is full', async () => {
  const { clock, store, requestsIn } = setUp([URL]);
  await requestsIn(1000);
  clock.setWall(-3_600_000);
  expect(await requestsIn(60_000)).toHaveLength(4);
  store.health = () => ({ status: 'full', reopened: 0 });
  expect(await requestsIn(60_000)).toEqual([]);
});
