import { setTimeout as pause } from 'node:timers/promises';
import { Child } from '../../runner/child.js';
import { serverMicroseconds } from '../../runner/process-usage.js';
import { type Load, type Location, VALUES_PER_SECOND } from './plan.js';
import type { Command, Reply } from './stream-process.js';

const PROGRAM = new URL('./stream-process.js', import.meta.url);
/** Lets the worker claim its jobs, and the readers connect and become idle. */
const SETTLE_MS = 2500;
const SAMPLE_MS = 1000;
const MINUTE_MS = 60_000;

/** Empty storage for one measurement. */
export interface Storage {
  readonly location: Location;
  /** The server's process, if there is a server. */
  readonly pid?: number | undefined;
  end(): Promise<void>;
}

export interface Figures {
  readonly p50Ms: number;
  readonly p99Ms: number;
  /** For each value, in the writer, the reader and the server together. */
  readonly cpuMicroseconds: number;
  /** The highest growth of the writer's resident memory since the first value, for each minute. */
  readonly growthMiB: readonly number[];
}

type Side = Child<Command, Reply>;

/** Runs a load in two new processes, and then removes the storage. */
export async function measure({ location, pid, end }: Storage, load: Load): Promise<Figures> {
  const sides: Side[] = [];
  async function startSide(role: 'work' | 'follow'): Promise<Side> {
    const side: Side = new Child(PROGRAM, JSON.stringify([location, load]));
    sides.push(side);
    await side.request();
    await side.request(role);
    return side;
  }
  async function totalMicroseconds(): Promise<number> {
    const replies = await Promise.all(sides.map((side) => side.request('usage')));
    const server = pid === undefined ? 0 : (serverMicroseconds(pid) ?? Number.NaN);
    return replies.reduce((sum, { cpuMicroseconds }) => sum + cpuMicroseconds, server);
  }
  try {
    // The writer starts first, so it owns the log and its memory includes the engine's.
    const writer = await startSide('work');
    const reader = await startSide('follow');
    await pause(SETTLE_MS);
    const before = await totalMicroseconds();
    const growthMiB = await runAndSampleMemory(writer, reader, load);
    const cpuMicroseconds = ((await totalMicroseconds()) - before) / (load.jobs * load.valuesPerJob);
    const { delays } = await reader.request('delays');
    return { ...delays!, cpuMicroseconds, growthMiB };
  } finally {
    await Promise.all(sides.map((side) => side.end()));
    await end();
  }
}

async function runAndSampleMemory(writer: Side, reader: Side, load: Load): Promise<number[]> {
  const seconds = (load.jobs / load.streams) * (load.valuesPerJob / VALUES_PER_SECOND);
  const lastMinute = Math.ceil(seconds / 60) - 1;
  const { residentBytes: initialBytes } = await writer.request('start');
  const startMs = performance.now();
  const finished = reader.request('finish', 2 * seconds + 60).then(() => true);
  const growthMiB: number[] = [];
  for (let isFinished = false; !isFinished;) {
    isFinished = await Promise.race([finished, pause(SAMPLE_MS, false)]);
    const { residentBytes } = await writer.request('usage');
    // A run ends a little late, and those seconds belong to its last minute.
    const minute = Math.min(lastMinute, Math.floor((performance.now() - startMs) / MINUTE_MS));
    growthMiB[minute] = Math.max(growthMiB[minute] ?? -Infinity, (residentBytes - initialBytes) / 2 ** 20);
  }
  return growthMiB;
}
