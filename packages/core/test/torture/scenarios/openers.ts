import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { SeededRandom } from '@holdfast/testing';
import { Child } from '../machine/child-process.js';
import { monotonicMs } from '../machine/monotonic.js';
import { sendCommand } from '../machine/send-command.js';
import type { Scenario, ScenarioOutcome, ScenarioSettings } from '../scenario.js';
import { compete } from './open-competition.js';

const ROUNDS = 40;
const OPENERS = 50;
const THREADS = 8;
const COMPETITORS = 10;

interface OpenResult {
  readonly result: string;
  readonly holderPid?: number;
}

/**
 * Many processes open one store at the same moment, and exactly one must succeed. Owners close or are killed, leaving
 * the lock file behind.
 */
export const openers: Scenario = {
  name: 'openers',
  about: `${OPENERS} processes, and several threads of one process, open the same directory at once`,
  async run(settings) {
    const raced = await race(settings, OPENERS);
    const competed = await compete(settings, COMPETITORS);
    return { stats: { ...raced.stats, ...competed.stats }, problems: [...raced.problems, ...competed.problems] };
  },
};

export async function race(
  { rounds = ROUNDS, seed, scratch, print }: ScenarioSettings,
  count: number,
): Promise<ScenarioOutcome> {
  const random = new SeededRandom(seed);
  const directory = join(scratch, 'raced');
  const children = Array.from({ length: count }, () => new Child('opener.mjs', [directory]));
  const sums = { openers: count, rounds: 0, kills: 0, rejected: 0, sawPreviousPid: 0, sawNoPid: 0 };
  const problems: string[] = [];
  for (let round = 1; round <= rounds && problems.length === 0; round++) {
    sums.rounds++;
    const atMs = monotonicMs() + (round === 1 ? 100 * count : 100);
    const results = await Promise.all(children.map((child) => sendCommand<OpenResult>(child, `open ${atMs}`)));
    const owners = children.filter((_, index) => results[index]?.result === 'open');
    problems.push(...checkResults(results, owners, sums));
    const [owner] = owners;
    if (owner === undefined) break;
    const again = await sendCommand<OpenResult>(owner, 'again');
    if (again.result !== 'STORE_LOCKED' || again.holderPid !== owner.pid)
      problems.push(`The owner opened again: ${JSON.stringify(again)}`);
    if (random.chance(0.5)) await sendCommand(owner, 'close');
    else {
      sums.kills++;
      owner.kill();
      await owner.ended;
      children[children.indexOf(owner)] = new Child('opener.mjs', [directory]);
    }
    if (!existsSync(join(directory, 'lock'))) problems.push('Inconclusive round: the lock file was not left behind.');
    if (round % 10 === 0) print(`${round} rounds of ${count} openers`);
  }
  problems.push(...(await raceInThreads(children[0])));
  for (const child of children) child.kill();
  await Promise.all(children.map((child) => child.ended));
  return { stats: { ...sums, threads: THREADS }, problems };
}

function checkResults(
  results: readonly OpenResult[],
  owners: readonly Child[],
  sums: { rejected: number; sawPreviousPid: number; sawNoPid: number },
): string[] {
  const problems = owners.length === 1 ? [] : [`${owners.length} of ${results.length} openers own the store.`];
  for (const { result, holderPid } of results) {
    if (result === 'open') continue;
    sums.rejected++;
    if (result !== 'STORE_LOCKED') problems.push(`An open failed unexpectedly with ${result}.`);
    // The owner writes its PID after taking the lock, so an open in between sees the previous PID or none.
    if (holderPid === undefined) sums.sawNoPid++;
    else if (holderPid !== owners[0]?.pid) sums.sawPreviousPid++;
  }
  return problems;
}

async function raceInThreads(child: Child | undefined): Promise<string[]> {
  if (child === undefined) return [];
  const { results } = await sendCommand<{ readonly results: readonly string[] }>(child, `threads ${THREADS}`);
  const opened = results.filter((result) => result === 'open').length;
  const rejected = results.filter((result) => result === 'STORE_LOCKED').length;
  return opened === 1 && rejected === THREADS - 1 ? [] : [`Of ${THREADS} threads: ${results.join(', ')}`];
}
