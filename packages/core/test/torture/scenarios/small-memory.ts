import { readdirSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { Child } from '../machine/child-process.js';
import { runProgram } from '../machine/command.js';
import { ControlGroup } from '../machine/control-group.js';
import type { ScenarioOutcome, ScenarioSettings } from '../scenario.js';
import { joined } from '../summary-stats.js';

const OPEN_MIB = 150;
/** Draining at full speed leaves payloads awaiting garbage collection; memory levels off at about 150 MiB. */
const DRAIN_MIB = 250;
/** At 16 KiB each, 2 GiB in total. */
const JOBS = 131_072;

interface Drained {
  readonly logMiB?: number;
  readonly openMs?: number;
  readonly intact?: number;
}

/**
 * Recovers and drains a log that is many times larger than the memory limit. As a control, a process that loads the
 * whole log must be killed.
 */
export async function openInLittleMemory({ scratch }: ScenarioSettings): Promise<ScenarioOutcome> {
  const group = new ControlGroup('memory');
  group.set('memory.limit_in_bytes', OPEN_MIB * 2 ** 20);
  group.set('memory.swappiness', 0);
  const directory = join(scratch, 'large');
  const filled = await new Child('large-log.mjs', [directory, 'fill', String(JOBS)]).ended;
  if (filled.code !== 0) throw new Error(`The large log was not written: ${filled.errors}`);
  const hoarded = await new Child('large-log.mjs', [directory, 'hoard'], { under: group.wrapper }).ended;
  forgetCachedPages(directory);
  const child = new Child('large-log.mjs', [directory, 'drain'], { under: group.wrapper });
  const isOpen = await child.waitForLine('open');
  group.set('memory.limit_in_bytes', DRAIN_MIB * 2 ** 20);
  child.send('drain');
  const { code, errors } = await child.ended;
  group.remove();
  const drained: Drained = JSON.parse(child.lines[1] ?? '{}');
  const problems: string[] = [];
  if (code !== 0)
    problems.push(`The process ended (${code}) ${isOpen ? 'while draining' : 'while opening'}. ${errors}`);
  else if (drained.intact !== JOBS) problems.push(`Only ${drained.intact} of ${JOBS} jobs were delivered intact.`);
  if (hoarded.code !== 'SIGKILL')
    problems.push('The memory limit had no effect: a process that loaded the whole log was not killed.');
  if (problems.length === 0) rmSync(directory, { recursive: true });
  return {
    stats: {
      memory: joined({ openInMiB: OPEN_MIB, drainInMiB: DRAIN_MIB, jobs: JOBS, ...drained, control: hoarded.code }),
    },
    problems,
  };
}

/** Drops the cached pages, which would otherwise be charged to the writer's cgroup instead of the reader's. */
function forgetCachedPages(directory: string): void {
  for (const name of readdirSync(directory))
    runProgram('dd', `if=${join(directory, name)}`, 'iflag=nocache', 'count=0');
}
