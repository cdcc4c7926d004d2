import { setTimeout as pause } from 'node:timers/promises';
import {
  expectUnfinished,
  type Member,
  type MemberCommand,
  type MemberQueue,
  monotonicMs,
  startMember,
} from './member.js';

/** Enqueues in flight, over all processes. */
const IN_FLIGHT = 1000;
const POLL_MS = 10;
const WARM_UP_FRACTION = 0.25;

interface Setup {
  readonly title: string;
  readonly kind: MemberQueue['kind'];
  /** The number of processes that enqueue and work. */
  readonly processes: number;
  /** An additional process owns the log, and neither enqueues nor works. */
  readonly hasIdleOwner?: true;
}

export const SETUPS = {
  exclusive: { title: 'One exclusive process', kind: 'exclusive', processes: 1 },
  owner: { title: 'One shared process (the owner)', kind: 'shared', processes: 1 },
  connected: { title: 'One connected process', kind: 'shared', processes: 1, hasIdleOwner: true },
  four: { title: 'Four shared processes', kind: 'shared', processes: 4 },
} as const satisfies Record<string, Setup>;

export type SetupName = keyof typeof SETUPS;

/** Jobs per second, over all processes. */
export interface Rates {
  readonly enqueue: number;
  readonly drain: number;
}

/** Starts new processes on an empty directory, warms them up, and measures them. */
export async function measureRates(setup: Setup, jobs: number, directory: string): Promise<Rates> {
  const queue = { kind: setup.kind, directory };
  const idle = setup.hasIdleOwner ? [await startMember(queue)] : [];
  const members = await Promise.all(Array.from({ length: setup.processes }, () => startMember(queue)));
  try {
    await enqueueAndDrain(members, jobs * WARM_UP_FRACTION);
    return await enqueueAndDrain(members, jobs);
  } finally {
    await Promise.all([...members, ...idle].map((member) => member.end()));
  }
}

async function enqueueAndDrain(members: readonly Member[], roughJobs: number): Promise<Rates> {
  const jobsEach = Math.ceil(roughJobs / members.length);
  const jobs = jobsEach * members.length;
  const rateSince = (startMs: number) => (jobs * 1000) / (monotonicMs() - startMs);

  const enqueueStartMs = monotonicMs();
  await requestAll(members, { name: 'enqueue', jobs: jobsEach, inFlight: IN_FLIGHT / members.length });
  const enqueue = rateSince(enqueueStartMs);
  await expectUnfinished(members[0]!, jobs);

  const drainStartMs = monotonicMs();
  await requestAll(members, { name: 'startWorker' });
  while ((await requestAll(members, { name: 'countHandled' })) < jobs) await pause(POLL_MS);
  const drain = rateSince(drainStartMs);
  const handled = await requestAll(members, { name: 'closeWorker' });
  if (handled !== jobs) throw new Error(`The workers handled ${handled} jobs, not ${jobs}.`);
  await expectUnfinished(members[0]!, 0);
  return { enqueue, drain };
}

/** Returns the sum of the counts. */
async function requestAll(members: readonly Member[], command: MemberCommand): Promise<number> {
  const replies = await Promise.all(members.map((member) => member.request(command)));
  return replies.reduce((sum, { count }) => sum + count, 0);
}
