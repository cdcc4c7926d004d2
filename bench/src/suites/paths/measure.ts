import { mkdtempSync } from 'node:fs';
import { join } from 'node:path';
import { openServer, type Prepared } from '../../peers/with-entrants.js';
import { Child } from '../../runner/child.js';
import { repeat, rotated } from '../../runner/rounds.js';
import type { Path, Side } from './paths.js';
import type { QueueReply } from './queue-process.js';

const PROGRAM = new URL('./queue-process.js', import.meta.url);

export interface Measured {
  /** The jobs per second of both queues in each round. */
  readonly rounds: readonly Record<Side, number>[];
  readonly versions: readonly string[];
}

/** Starts a process with empty storage for each side of the path, and lets the two take turns. */
export async function measure(path: Path, { shared }: Prepared, roundCount: number, parent: string): Promise<Measured> {
  const running: { end(): Promise<void> }[] = [];
  const start = async (side: Side) => {
    const directory = mkdtempSync(join(parent, side));
    const server = await openServer(path[side], shared, directory);
    const argument = JSON.stringify([path.name, side, { directory, server: server?.address }, shared.scale]);
    const child = new Child<'turn', QueueReply>(PROGRAM, argument);
    running.push(child, ...(server ? [server] : []));
    const { version } = await child.request(undefined, shared.secondsMax);
    return { side, child, version: version! };
  };
  try {
    const queues = [await start('peer'), await start('own')];
    const { turnsPerRound } = path.workload;
    const rounds = await repeat(roundCount, async (round) => {
      const rates = { own: 0, peer: 0 };
      for (let turn = 0; turn < turnsPerRound; turn++) {
        for (const { side, child } of rotated(queues, round + turn)) {
          rates[side] += (await child.request('turn', shared.secondsMax)).jobsPerSecond! / turnsPerRound;
        }
      }
      return rates;
    });
    return { rounds, versions: queues.flatMap(({ version }) => version.split(', ')) };
  } finally {
    for (const each of running) await each.end();
  }
}
