import { once } from 'node:events';
import { writeSync } from 'node:fs';
import { inspect, parseArgs } from 'node:util';
import { Worker } from 'node:worker_threads';
import { DEPTH } from './crash-states.js';
import { chooseSeed } from './seeded-random.js';
import { type Figures, Simulation } from './simulation.js';

const EXIT = { kept: 0, broken: 1, usage: 2 } as const;
const STDERR = 2;
const PROGRESS_MS = 30_000;

const USAGE = `npm run simulate -- [options]

  --states <n>   crash states; default 100000
  --seed <n>     the same lives as in the run that printed it; default: a new one
  --minutes <n>  ends earlier when so much time has passed
  --threads <n>  share the states, each with a seed of its own from --seed on; default 1

Exit codes: ${EXIT.kept} every invariant held, ${EXIT.broken} one was violated, ${EXIT.usage} usage.
`;

/** What one thread tries. */
interface Share {
  readonly seed: number;
  readonly states: number;
  readonly minutes: number;
}

/** @param entry the file that calls `runShare` in a thread @returns the exit code */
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
    return values.help ? EXIT.kept : EXIT.usage;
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
  return all.violations.size === 0 ? EXIT.kept : EXIT.broken;
}

async function inThread(entry: string, share: Share): Promise<Figures> {
  console.log(`seed ${share.seed}`);
  const [figures] = await once(new Worker(entry, { workerData: share }), 'message');
  return figures;
}

/** A violation does not end the run: the next life is another one. */
export function runShare({ seed, states, minutes }: Share): Figures {
  const simulation = new Simulation(seed, DEPTH);
  const startMs = performance.now();
  let saidMs = startMs;
  while (simulation.states.states < states && performance.now() - startMs < minutes * 60_000) {
    try {
      simulation.liveOnce();
    } catch (error) {
      say(inspect(error));
    }
    if (performance.now() - saidMs < PROGRESS_MS) continue;
    saidMs = performance.now();
    const { states: tally, violations } = simulation;
    say(
      `seed ${seed}: ${tally.states} states after ${seconds(saidMs - startMs)} s, ${violations.size} kinds of violations`,
    );
  }
  return simulation;
}

/** The console of a thread waits for its event loop, to which this one does not return. */
function say(line: string): void {
  writeSync(STDERR, `${line}\n`);
}

function seconds(ms: number): string {
  return (ms / 1000).toFixed(0);
}
