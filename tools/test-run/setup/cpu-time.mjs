// Records the CPU time of each test file, including its imports, its threads and the processes that it ran.
import { readFileSync } from 'node:fs';
import { afterAll } from 'vitest';

/** The unit of times in /proc. */
const TICKS_PER_SECOND = 100;

/** Only Linux reports the time of child processes, in the fields `cutime` and `cstime`, once they have exited. */
function childSeconds() {
  if (process.platform !== 'linux') return 0;
  const stat = readFileSync('/proc/self/stat', 'utf8');
  const fieldsAfterName = stat.slice(stat.lastIndexOf(')') + 2).split(' ');
  return (Number(fieldsAfterName[13]) + Number(fieldsAfterName[14])) / TICKS_PER_SECOND;
}

function cpuSeconds() {
  const { user, system } = process.cpuUsage();
  return (user + system) / 1e6 + childSeconds();
}

const secondsAtStart = cpuSeconds();

// biome-ignore lint/correctness/noEmptyPattern: Vitest requires a pattern here, from which it reads the fixtures.
afterAll(({}, file) => {
  Object.assign(file.meta, { cpuSeconds: cpuSeconds() - secondsAtStart });
});
