import { setTimeout as delay } from 'node:timers/promises';
import type { App, Dashboards } from './dashboard-figures.js';
import type { Command, Reply } from './measured-app.js';
import type { OfferedFigures } from './offered-load.js';

/** Time for connections to open or close before a measurement. */
const SETTLE_MS = 500;
/** Long enough for each dashboard to refresh its lists once and for the server to poll its counters four times. */
const WINDOW_MS = 4000;
/** Kept low because, at 20,000 per second, the noise in the jobs' own cost exceeds the cost of the dashboards. */
export const OFFERED_PER_SECOND = 2000;

/** One measurement: a fixed enqueue rate, followed by the maximum rate of 64 producers. */
interface Window {
  readonly offered: OfferedFigures;
  readonly jobsPerSecond: number;
}

/** Two windows without dashboards and two with ten, interleaved so that steady drift cancels out. */
export interface CostBlock {
  readonly alone: readonly Window[];
  readonly beside: readonly Window[];
  /** CPU milliseconds per second used by the process that simulates the browsers. */
  readonly clientsMsPerSecond: number;
}

/** Lets the JIT compiler and the caches warm up. */
export async function warmUp(app: App, dashboards: Dashboards): Promise<void> {
  await dashboards.request('open');
  await window(app);
  await dashboards.request('close');
  await window(app);
}

/** Even blocks run in the order ABBA, odd blocks in the order BAAB. */
export async function costBlock(app: App, dashboards: Dashboards, number: number): Promise<CostBlock> {
  const alone: Window[] = [];
  const loaded: Window[] = [];
  const order = number % 2 === 0 ? [false, true, true, false] : [true, false, false, true];
  let clientsMs = 0;
  let besideMs = 0;
  for (const isBeside of order) {
    const before = await dashboards.request(isBeside ? 'open' : 'close');
    await delay(SETTLE_MS);
    const startMs = performance.now();
    (isBeside ? loaded : alone).push(await window(app));
    const after = await dashboards.request(isBeside ? 'open' : 'close');
    if (!isBeside) continue;
    clientsMs += after.processorMs - before.processorMs;
    besideMs += performance.now() - startMs;
  }
  await dashboards.request('close');
  return { alone, beside: loaded, clientsMsPerSecond: (clientsMs * 1000) / besideMs };
}

async function window(app: App): Promise<Window> {
  const reply = await app.request({
    kind: 'offer',
    jobsPerSecond: OFFERED_PER_SECOND,
    forMs: WINDOW_MS,
  } satisfies Command);
  const max = await app.request({ kind: 'enqueue', forMs: WINDOW_MS } satisfies Command);
  return { offered: of(reply, 'offered'), jobsPerSecond: of(max, 'value') };
}

function of<Key extends string>(reply: Reply, key: Key): Extract<Reply, Record<Key, unknown>>[Key] {
  if (key in reply) return (reply as Extract<Reply, Record<Key, unknown>>)[key];
  throw new Error(`The application's reply has no "${key}" field.`);
}

/**
 * Returns the application's extra CPU use with ten dashboards, in percent of one core.
 * @param time `processorUs` for the whole process, `threadUs` for the main thread
 */
export function takenPercent({ alone, beside: loaded }: CostBlock, time: 'processorUs' | 'threadUs'): number {
  const percent = ({ offered }: Window) => (offered[time] ?? Number.NaN) / offered.tookMs / 10;
  return mean(loaded.map(percent)) - mean(alone.map(percent));
}

/** Returns the drop in enqueue throughput, in percent. */
export function lostPercent({ alone, beside: loaded }: CostBlock): number {
  const jobs = (windows: readonly Window[]) => mean(windows.map(({ jobsPerSecond }) => jobsPerSecond));
  return 100 * (1 - jobs(loaded) / jobs(alone));
}

export function meanOf(windows: readonly Window[], of: (window: Window) => number): number {
  return mean(windows.map(of));
}

function mean(values: readonly number[]): number {
  return values.reduce((sum, value) => sum + value, 0) / values.length;
}
