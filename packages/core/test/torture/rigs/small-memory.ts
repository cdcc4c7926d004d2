import { readdirSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { joined } from '../check-figures.js';
import { Child } from '../machine/child-process.js';
import { runProgram } from '../machine/command.js';
import { ControlGroup } from '../machine/control-group.js';
import type { RigOutcome, RigSettings } from '../rig.js';

const OPEN_MIB = 150;
/** Claims at full speed leave payloads behind that are collected late: the process levels off at about 150 MiB. */
const DRAIN_MIB = 250;
/** Of 16 KiB each: 2 GiB. */
const JOBS = 131_072;

interface Drained {
  readonly logMiB?: number;
  readonly openMs?: number;
  readonly intact?: number;
}

/** A log that is many times the memory is opened after a crash and worked off. A process that keeps the log in memory must be killed. */
export async function openInLittleMemory({ scratch }: RigSettings): Promise<RigOutcome> {
  const group = new ControlGroup('memory');
  group.set('memory.limit_in_bytes', OPEN_MIB * 2 ** 20);
  group.set('memory.swappiness', 0);
  const directory = join(scratch, 'large');
  const filled = await new Child('large-log.mjs', [directory, 'fill', String(JOBS)]).ended;
  if (filled.code !== 0) throw new Error(`The large log was not written: ${filled.errors}`);
  const hoarded = await new Child('large-log.mjs', [directory, 'hoard'], { under: group.entrance }).ended;
  forgetCachedPages(directory);
  const child = new Child('large-log.mjs', [directory, 'drain'], { under: group.entrance });
  const isOpen = await child.says('open');
  group.set('memory.limit_in_bytes', DRAIN_MIB * 2 ** 20);
  child.tell('drain');
  const { code, errors } = await child.ended;
  group.remove();
  const drained: Drained = JSON.parse(child.lines[1] ?? '{}');
  const problems: string[] = [];
  if (code !== 0) problems.push(`The process ended (${code}) ${isOpen ? 'at work' : 'in the open'}. ${errors}`);
  else if (drained.intact !== JOBS) problems.push(`${drained.intact} of ${JOBS} jobs came back as they were enqueued.`);
  if (hoarded.code !== 'SIGKILL')
    problems.push('A process that holds the whole log was not killed: there was no limit.');
  if (problems.length === 0) rmSync(directory, { recursive: true });
  return {
    figures: {
      memory: joined({ openInMiB: OPEN_MIB, drainInMiB: DRAIN_MIB, jobs: JOBS, ...drained, control: hoarded.code }),
    },
    problems,
  };
}

/** Pages that the writer left in the cache count against its limit, not against that of who reads them. */
function forgetCachedPages(directory: string): void {
  for (const name of readdirSync(directory))
    runProgram('dd', `if=${join(directory, name)}`, 'iflag=nocache', 'count=0');
}
