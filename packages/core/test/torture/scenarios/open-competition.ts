import { join } from 'node:path';
import { setTimeout as pause } from 'node:timers/promises';
import { Child } from '../machine/child-process.js';
import { monotonicMs } from '../machine/monotonic.js';
import { sendCommand } from '../machine/send-command.js';
import type { ScenarioOutcome, ScenarioSettings } from '../scenario.js';

const READY = /^{"ready"/;
const KILL_EVERY_MS = 400;
/** Kills stop this long before the end, so that the last replacement processes have time to start. */
const LAST_KILL_BEFORE_MS = 1500;

/**
 * An interval in which a process certainly owned the store: from its open returning until it called close or was
 * killed.
 */
interface Ownership {
  readonly fromMs: number;
  readonly toMs: number;
  /** Whether an enqueue was confirmed during the interval. */
  readonly stored: boolean;
}

interface Competitor {
  readonly child: Child;
  readonly done: Promise<{ readonly unexpected: readonly string[] } | undefined>;
  killedAtMs?: number;
}

/** Runs uncoordinated processes against one directory. No two may own the store at once, and no job may be lost. */
export async function compete(
  { rounds = 40, scratch, print }: ScenarioSettings,
  count: number,
): Promise<ScenarioOutcome> {
  const directory = join(scratch, 'competed');
  const ready = () => new Child('opener.mjs', [directory]);
  const first = Array.from({ length: count }, ready);
  await Promise.all(first.map((child) => child.waitForLine(READY)));
  const untilMs = monotonicMs() + LAST_KILL_BEFORE_MS + rounds * KILL_EVERY_MS;
  const start = (child: Child): Competitor => {
    // A killed process never replies.
    const done = sendCommand<{ unexpected: string[] }>(child, `compete ${untilMs}`).catch(() => undefined);
    return { child, done };
  };
  const all = first.map(start);
  while (monotonicMs() < untilMs - LAST_KILL_BEFORE_MS) {
    await pause(KILL_EVERY_MS);
    const owner = all.find((each) => each.killedAtMs === undefined && isOwner(each.child));
    if (owner === undefined) continue;
    owner.killedAtMs = monotonicMs();
    owner.child.kill();
    all.push(start(ready()));
  }
  const results = await Promise.all(all.map(({ done }) => done));
  const problems = results
    .flatMap((result) => result?.unexpected ?? [])
    .map((reported) => `A competing open failed unexpectedly with ${reported}.`);
  const owned = all.flatMap(ownershipsOf).sort((one, other) => one.fromMs - other.fromMs);
  problems.push(...overlaps(owned));
  const jobs = await jobsIn(directory);
  const stored = owned.filter((each) => each.stored).length;
  // A process may have been killed after storing a job but before reporting it.
  if (jobs < stored || jobs > owned.length)
    problems.push(`${owned.length} owners stored ${stored} jobs, but ${jobs} exist.`);
  for (const { child } of all) child.kill();
  const kills = all.filter(({ killedAtMs }) => killedAtMs !== undefined).length;
  print(`${owned.length} successive owners, ${kills} of them killed`);
  return {
    stats: { competitors: count, owners: owned.length, ownersKilled: kills, jobsStored: stored, jobsFound: jobs },
    problems,
  };
}

interface OwnerLine {
  readonly owner: 'from' | 'stored' | 'to';
  readonly atMs: number;
}

function ownerLines(child: Child): OwnerLine[] {
  return child.lines.filter((line) => line.startsWith('{"owner"')).map((line) => JSON.parse(line) as OwnerLine);
}

function isOwner(child: Child): boolean {
  const last = ownerLines(child).at(-1);
  return last !== undefined && last.owner !== 'to';
}

function ownershipsOf({ child, killedAtMs }: Competitor): Ownership[] {
  const lines = ownerLines(child);
  return lines.flatMap(({ owner, atMs }, index) => {
    if (owner !== 'from') return [];
    const next = lines[index + 1];
    const end = lines.slice(index + 1).find((line) => line.owner === 'to');
    return [{ fromMs: atMs, toMs: end?.atMs ?? killedAtMs ?? atMs, stored: next?.owner === 'stored' }];
  });
}

function overlaps(owned: readonly Ownership[]): string[] {
  return owned.flatMap(({ fromMs }, index) => {
    const before = owned[index - 1];
    return before !== undefined && before.toMs > fromMs
      ? [`Two processes owned the store for ${Math.round(before.toMs - fromMs)} ms.`]
      : [];
  });
}

async function jobsIn(directory: string): Promise<number> {
  const child = new Child('opener.mjs', [directory]);
  const { jobs = -1 } = await sendCommand<{ readonly jobs?: number }>(child, 'count');
  child.kill();
  return jobs;
}
