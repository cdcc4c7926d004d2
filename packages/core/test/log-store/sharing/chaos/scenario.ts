import { spawnSync } from 'node:child_process';
import { setTimeout as pause } from 'node:timers/promises';
import { fileURLToPath } from 'node:url';
import { SeededRandom } from '@holdfast/testing';
import type { Scenario } from '../../../torture/scenario.js';
import { checkHistory } from './checks.js';
import { History } from './history.js';
import { PROCESSES, ProcessGroup } from './process-group.js';

const ROUNDS = 1000;
const HOLDFAST = fileURLToPath(new URL('../../../../../cli/dist/bin.js', import.meta.url));

type Action = 'kill' | 'close' | 'freeze';
type Fault = readonly [action: Action, target: 'owner' | 'other'];

/** Drawn without replacement, so that a short run includes each of them. */
const FAULTS: readonly Fault[] = [
  ['kill', 'owner'],
  ['kill', 'owner'],
  ['close', 'owner'],
  ['freeze', 'owner'],
  ['kill', 'other'],
  ['close', 'other'],
  ['freeze', 'other'],
];

/** Runs four processes on one directory, disrupts one or two of them in each round, and checks their history. */
export const sharing: Scenario = {
  name: 'sharing',
  about: 'four processes share a directory under load, while they are killed, stopped and closed at random',
  async run({ rounds = ROUNDS, seed, scratch, print }) {
    const random = new SeededRandom(seed);
    const group = new ProcessGroup(scratch, new SeededRandom(random.below(2 ** 32)));
    const deck: Fault[] = [];
    let round = 0;
    try {
      await group.check();
      while (round < rounds) {
        if (deck.length === 0) deck.push(...FAULTS);
        round++;
        await runRound(group, deck.splice(random.below(deck.length), 1)[0]!, random);
        if (round % 100 === 0) print(`${round} rounds`);
      }
      await group.finish();
    } catch (error) {
      await group.killAll();
      const { problems } = new History(group.events());
      return { stats: { rounds: round }, problems: [`Round ${round}: ${error}`, ...problems] };
    }
    const history = new History(group.events());
    const stats = { rounds, ...statsOf(history), segmentsRetired: group.segmentsRetired };
    return { stats, problems: [...checkHistory(history), ...verifyLog(group.directory)] };
  },
};

/** A second fault sometimes overlaps the first, so that it can hit a takeover in progress. */
async function runRound(group: ProcessGroup, [action, target]: Fault, random: SeededRandom): Promise<void> {
  const otherThan = (index: number) => (index + 1 + random.below(PROCESSES - 1)) % PROCESSES;
  const disrupt = async (index: number, how: Action, afterMs: number) => {
    const freezeMs = random.below(250);
    await pause(afterMs);
    await (how === 'freeze' ? group.freeze(index, freezeMs) : group.replace(index, how));
  };
  const first = target === 'owner' ? group.owner : otherThan(group.owner);
  const faults = [disrupt(first, action, random.below(20))];
  if (random.chance(0.3)) {
    faults.push(disrupt(otherThan(first), random.pick(['kill', 'close', 'freeze']), random.below(100)));
  }
  // Both faults must be over before a failure is reported, or a replacement could start after the cleanup.
  await Promise.allSettled(faults);
  await Promise.all(faults);
  await group.check();
}

function statsOf(history: History) {
  const leases = [...history.leases.values()].flat();
  const earlier = leases.flatMap((lease) => lease.earlier?.at(-1) ?? []);
  return {
    processes: history.ends.size,
    ownersEnded: history.ownersEnded,
    jobs: history.leases.size,
    deliveries: leases.length,
    leasesKept: history.leasesKept,
    leasesKilled: earlier.filter(({ outcome }) => outcome === 'processEnded').length,
  };
}

function verifyLog(directory: string): string[] {
  const options = { encoding: 'utf8' } as const;
  const { status, stdout, stderr } = spawnSync(process.execPath, [HOLDFAST, 'verify', directory, '--json'], options);
  if (status !== 0) return [`holdfast verify exited with ${status}: ${stdout}${stderr}`];
  const { scheduled, ready, leased, dead, cancelled } = JSON.parse(stdout).jobs;
  return scheduled + ready + leased + dead + cancelled === 0 ? [] : [`Not every job was completed: ${stdout}`];
}
