import { setTimeout as pause } from 'node:timers/promises';
import { expectUnfinished, monotonicMs, startMember } from './member.js';

/** Lets the startup of the connected process finish, as it would have long before a real crash. */
const SETTLE_MS = 500;

/**
 * Kills the owner of a log with `jobs` waiting jobs, once per round. Returns the milliseconds from each SIGKILL until
 * an enqueue of the connected process was durable.
 */
export async function measureTakeovers(jobs: number, rounds: number, directory: string): Promise<number[]> {
  const queue = { kind: 'shared', directory } as const;
  const durationsMs: number[] = [];
  let owner = await startMember(queue);
  try {
    await owner.request({ name: 'fill', jobs });
    for (let round = 1; round <= rounds; round++) {
      const successor = await startMember(queue);
      await pause(SETTLE_MS);
      const killedAtMs = monotonicMs();
      const ended = owner.end();
      owner = successor;
      const { atMs } = await successor.request({ name: 'enqueueOne' });
      durationsMs.push(atMs - killedAtMs);
      await ended;
      await expectUnfinished(successor, jobs + round);
    }
    return durationsMs;
  } finally {
    await owner.end();
  }
}
