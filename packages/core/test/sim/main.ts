import { once } from 'node:events';
import { writeSync } from 'node:fs';
import { inspect, parseArgs } from 'node:util';
import { Worker } from 'node:worker_threads';
import { chooseSeed } from '@holdfast/testing/internal';
import { DEPTH } from './crash-states.js';
import { Simulation, type SimulationStats } from './simulation.js';

const EXIT = { passed: 0, failed: 1, usage: 2 } as const;
const STDERR = 2;
const PROGRESS_MS = 30_000;

const USAGE = `npm run simulate -- [options]

  --states <n>   number of crash states to check (default: 100000)
  --seed <n>     replay the simulation that printed this seed (default: random)
  --minutes <n>  stop early after this many minutes
  --threads <n>  split the states across threads, with consecutive seeds starting at --seed (default: 1)

Exit codes: ${EXIT.passed} every invariant held, ${EXIT.failed} an invariant was violated, ${EXIT.usage} invalid arguments.
`;

/** One thread's share of the work. */
interface Share {
  readonly seed: number;
  readonly states: number;
  readonly minutes: number;
}

/**
 * @param entry the file that calls `runShare` in a worker thread
 * @returns the exit code
 */
export async function main(programArguments: readonly string[], entry: string): Promise<number> {
  const { values } = parseArgs({
    args: [...programArguments],
    options: {
      states: { type: 'string', default: '100000' },
      seed: { type: 'string' },
      minutes: { type: 'string', default: 'Infinity' },
      threads: { type: 'string', default: '1' },
      help: { type: 'boolean', default: false },
    },
  });
  const states = Number(values.states);
  const minutes = Number(values.minutes);
  const threads = Number(values.threads);
  const seed = values.seed === undefined ? chooseSeed() : Number(values.seed);
  if (
    values.help ||
    !(states > 0) ||
    !(minutes > 0) ||
    !(Number.isInteger(threads) && threads > 0) ||
    Number.isNaN(seed)
  ) {
    console.log(USAGE);
    return values.help ? EXIT.passed : EXIT.usage;
  }
  const startMs = performance.now();
  const shares = Array.from({ length: threads }, (_, index) => ({
    seed: seed + index,
    states: states / threads,
    minutes,
  }));
  const all = new Simulation(seed, DEPTH);
  for (const figures of await Promise.all(shares.map((share) => inThread(entry, share)))) all.add(figures);
  console.log(`${all.summary()}\ntook ${seconds(performance.now() - startMs)} s`);
  return all.violations.size === 0 ? EXIT.passed : EXIT.failed;
}

async function inThread(entry: string, share: Share): Promise<SimulationStats> {
  console.log(`seed ${share.seed}`);
  const [figures] = await once(new Worker(entry, { workerData: share }), 'message');
  return figures;
}

/** Continues after a violation, since each run is independent. */
export function runShare({ seed, states, minutes }: Share): SimulationStats {
  const simulation = new Simulation(seed, DEPTH);
  const startMs = performance.now();
  let saidMs = startMs;
  while (simulation.states.states < states && performance.now() - startMs < minutes * 60_000) {
    try {
      simulation.runOnce();
    } catch (error) {
      printProgress(inspect(error));
    }
    if (performance.now() - saidMs < PROGRESS_MS) continue;
    saidMs = performance.now();
    const { states: tally, violations } = simulation;
    printProgress(
      `seed ${seed}: ${tally.states} states after ${seconds(saidMs - startMs)} s, ${violations.size} kinds of violations`,
    );
  }
  return simulation;
}

/** Writes directly to stderr, because a worker's console needs the event loop and the simulation never yields. */
function printProgress(line: string): void {
  writeSync(STDERR, `${line}\n`);
}

function seconds(ms: number): string {
  return (ms / 1000).toFixed(0);
}
