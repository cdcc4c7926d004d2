import { setTimeout as pause } from 'node:timers/promises';
import { latencyPercentiles, monotonicMs } from '../../load/measure.js';
import { Child } from '../../runner/child.js';
import type { Commands } from './load-process.js';
import type { Storage } from './measure.js';
import { VALUES_PER_SECOND } from './plan.js';
import { readEvents } from './read-events.js';

export const READERS = 1000;
export const SHORT_JOBS_PER_SECOND = 2000;
/** The most that a stream keeps. */
export const LENGTH_MIB = 8;
export const LENGTHS = 10;

const PROGRAM = new URL('./load-process.js', import.meta.url);
const READERS_SECONDS = 15;
const READERS_BACKLOG = 6000;
/** The streams of deleted jobs are first deleted after ten seconds. */
const SHORT_JOBS_SECONDS = 30;
/** A new process is slower until the JIT compiler has seen several thousand jobs. */
const WARM_UP_SECONDS = 3;
const LINE_LENGTH = 1024;
const LINES_PER_SECOND = 3000;
/** Lets the live stream's job start and its reader connect. */
const SETTLE_SECONDS = 2;
const SAMPLE_MS = 500;

export interface Delays {
  readonly p50Ms: number;
  readonly p99Ms: number;
  readonly maxMs: number;
}

type Memory = Awaited<ReturnType<Commands['memory']>>;

/** The highest values while the first and the last of the `LENGTHS` parts were streamed. */
export type Peaks = Readonly<Record<'first' | 'last', Memory>>;

class LoadProcess {
  readonly #child: Child<unknown[], { result: never }>;
  readonly #started: Promise<unknown>;

  constructor({ location }: Storage) {
    this.#child = new Child(PROGRAM, JSON.stringify(location));
    this.#started = this.#child.request();
  }

  async call<Name extends keyof Commands>(
    name: Name,
    ...args: Parameters<Commands[Name]>
  ): Promise<Awaited<ReturnType<Commands[Name]>>> {
    await this.#started;
    return (await this.#child.request([name, ...args])).result;
  }

  [Symbol.asyncDispose](): Promise<void> {
    return this.#child.end();
  }
}

type Site = Readonly<Record<'worker' | 'web', LoadProcess>>;

/** Many readers arrive together at a stream that has a backlog and continues. */
export function measureReaders(storage: Storage, scale: number): Promise<Delays> {
  return withSite(storage, async (site) => {
    await using clients = new LoadProcess(storage);
    const seconds = Math.ceil(scale * READERS_SECONDS);
    const output = { backlog: READERS_BACKLOG, paced: seconds * VALUES_PER_SECOND, perSecond: VALUES_PER_SECOND };
    return await liveDelays(site, seconds, async () => {
      const url = await site.web.call('enqueue', { ...output, length: 5 });
      await clients.call('read', { url, readers: READERS, count: output.backlog + output.paced });
    });
  });
}

export function measureShortJobs(storage: Storage, scale: number): Promise<Delays & { perSecond: number }> {
  return withSite(storage, async (site) => {
    const seconds = Math.ceil(scale * SHORT_JOBS_SECONDS);
    const enqueueFor = (length: number): Promise<void> =>
      site.web.call('enqueueShortJobs', { jobs: length * SHORT_JOBS_PER_SECOND, perSecond: SHORT_JOBS_PER_SECOND });
    await enqueueFor(WARM_UP_SECONDS);
    let perSecond = 0;
    const delays = await liveDelays(site, seconds, async () => {
      const [startMs, before] = [monotonicMs(), await site.worker.call('completed')];
      await enqueueFor(seconds);
      perSecond = (1000 * ((await site.worker.call('completed')) - before)) / (monotonicMs() - startMs);
    });
    return { ...delays, perSecond };
  });
}

export function measureLongStream(storage: Storage): Promise<Record<keyof Site, Peaks>> {
  return withSite(storage, async ({ worker, web }) => {
    const lines = (LENGTH_MIB * 2 ** 20) / LINE_LENGTH;
    const output = { backlog: 0, paced: LENGTHS * lines, perSecond: LINES_PER_SECOND, length: LINE_LENGTH };
    let received = 0;
    const read = readEvents(await web.call('enqueue', output), output.paced, () => received++).then(() => true);
    const samples: { part: number; worker: Memory; web: Memory }[] = [];
    while (!(await Promise.race([read, pause(SAMPLE_MS, false)]))) {
      const part = Math.floor(received / lines);
      samples.push({ part, worker: await worker.call('memory'), web: await web.call('memory') });
    }
    const peak = (side: keyof Site, part: number): Memory => {
      const taken = samples.filter((sample) => sample.part === part).map((sample) => sample[side]);
      const highest = (key: keyof Memory): number => Math.max(...taken.map((memory) => memory[key]));
      return { heapBytes: highest('heapBytes'), residentBytes: highest('residentBytes') };
    };
    const peaks = (side: keyof Site): Peaks => ({ first: peak(side, 0), last: peak(side, LENGTHS - 1) });
    return { worker: peaks('worker'), web: peaks('web') };
  });
}

/** Starts a worker and a web server in two new processes, and afterwards removes the storage. */
async function withSite<Result>(storage: Storage, run: (site: Site) => Promise<Result>): Promise<Result> {
  try {
    await using worker = new LoadProcess(storage);
    await using web = new LoadProcess(storage);
    // The worker opens the store first, so it owns the log.
    await worker.call('work');
    await web.call('serve');
    return await run({ worker, web });
  } finally {
    await storage.end();
  }
}

/** Follows a stream of its own in this process while `load` runs. */
async function liveDelays({ web }: Site, seconds: number, load: () => Promise<void>): Promise<Delays> {
  const paced = (SETTLE_SECONDS + seconds) * VALUES_PER_SECOND;
  const url = await web.call('enqueue', { backlog: 0, paced, perSecond: VALUES_PER_SECOND });
  const allDelaysMs: number[] = [];
  await Promise.all([
    readEvents(url, paced, (dueMs) => allDelaysMs.push(monotonicMs() - Number(dueMs))),
    pause(1000 * SETTLE_SECONDS).then(load),
  ]);
  const delaysMs = allDelaysMs.slice(SETTLE_SECONDS * VALUES_PER_SECOND);
  return { ...latencyPercentiles(delaysMs), maxMs: Math.max(...delaysMs) };
}
