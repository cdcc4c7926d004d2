import type { JobStore } from '@holdfast/contract';
import { ratioInTurns, repeat, timed } from '../runner/rounds.js';
import { overStore } from '../suites/peers/queues/holdfast.js';
import { drainAll, enqueueInFlight } from './measure.js';

const CONCURRENCY = 100;

/** The jobs in one run, which takes about a second. */
export const PLAIN_JOBS = { log: 150_000, postgres: 10_000, mysql: 5000 };

export interface PlainRatios {
  readonly enqueue: number[];
  readonly drain: number[];
}

/** Divides the rates of a plain queue in the store `beside`, which uses some feature, by those in the store `alone`. */
export async function plainRatios(
  alone: JobStore,
  beside: JobStore,
  rounds: number,
  jobs: number,
): Promise<PlainRatios> {
  const enqueue = (store: JobStore) => () => timed(() => enqueueInFlight(overStore(store), jobs));
  const drain = (store: JobStore) => () => timed(() => drainAll(overStore(store), jobs, CONCURRENCY));
  const [_warmUp, ...ratios] = await repeat(rounds + 1, async (round) => ({
    enqueue: await ratioInTurns(round, enqueue(alone), enqueue(beside)),
    drain: await ratioInTurns(round, drain(alone), drain(beside)),
  }));
  return { enqueue: ratios.map((round) => round.enqueue), drain: ratios.map((round) => round.drain) };
}
