import { Child } from '../../runner/child.js';

export interface MemberQueue {
  readonly kind: 'exclusive' | 'shared';
  readonly directory: string;
}

export type MemberCommand =
  | { readonly name: 'fill'; readonly jobs: number }
  | { readonly name: 'enqueue'; readonly jobs: number; readonly inFlight: number }
  | { readonly name: 'enqueueOne' | 'startWorker' | 'countHandled' | 'closeWorker' | 'countUnfinished' };

export interface MemberReply {
  /** The number of jobs, for a command that counts them. */
  readonly count: number;
  /** When the command was complete. */
  readonly atMs: number;
}

export type Member = Child<MemberCommand, MemberReply>;

/** Starts a process and waits until it has opened the queue. It exits when this process does, at the latest. */
export async function startMember(queue: MemberQueue): Promise<Member> {
  const member: Member = new Child(new URL('./member-process.js', import.meta.url), JSON.stringify(queue));
  await member.request();
  return member;
}

/** @throws Error if the queue lost or duplicated a job */
export async function expectUnfinished(member: Member, jobs: number): Promise<void> {
  const { count } = await member.request({ name: 'countUnfinished' });
  if (count !== jobs) throw new Error(`The queue holds ${count} unfinished jobs, not ${jobs}.`);
}

/** A clock that all processes on a machine share. */
export function monotonicMs(): number {
  return Number(process.hrtime.bigint()) / 1e6;
}
