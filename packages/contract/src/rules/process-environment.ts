import { readFileSync } from 'node:fs';
import { describedValue } from '../described-value.js';

const TEST_RUNNER_VARIABLES = ['VITEST', 'JEST_WORKER_ID', 'NODE_TEST_CONTEXT'];
const LOCAL_ENVIRONMENTS = ['development', 'dev', 'local', 'test'];

export interface ProcessEnvironment {
  /** `local` covers development, tests and CI. A process is `unknown` if nothing shows either that or a deployment. */
  readonly kind: 'local' | 'unknown' | 'deployed';
  /** The fact that decided the kind, as a clause for a message, such as `NODE_ENV is "staging"`. */
  readonly fact: string;
}

/** Says whether this process is deployed. Call it when the result is needed, because a `.env` file may load late. */
export function processEnvironment(): ProcessEnvironment {
  if (isUnderTestRunner()) return { kind: 'local', fact: 'a test runner started the process' };
  // On Windows, `set NODE_ENV=development && …` leaves a space in the value.
  const name = process.env.NODE_ENV?.trim();
  if (name) {
    const kind = LOCAL_ENVIRONMENTS.includes(name.toLowerCase()) ? 'local' : 'deployed';
    return { kind, fact: `NODE_ENV is ${describedValue(name)}` };
  }
  // This comes after NODE_ENV, because an image can keep CI from its build.
  if (!['', '0', 'false'].includes(process.env.CI ?? '')) return { kind: 'local', fact: 'CI is set' };
  if (isStartedFromShell()) return { kind: 'local', fact: 'a shell started the process' };
  return { kind: 'unknown', fact: 'NODE_ENV is not set' };
}

/** `NODE_ENV=test` does not count, because teams deploy environments with it, and those must keep their jobs. */
export function isUnderTestRunner(): boolean {
  return TEST_RUNNER_VARIABLES.some((name) => process.env[name]);
}

/** A terminal is not enough, because `docker run -dit` has one. A shell also gives each command a process group. */
function isStartedFromShell(): boolean {
  try {
    const stat = readFileSync('/proc/self/stat', 'utf8');
    // The fields follow the program's name, which is in parentheses and can contain any character.
    const [, , group, session, terminal] = stat.slice(stat.lastIndexOf(')') + 2).split(' ');
    return terminal !== '0' && group !== session;
  } catch {
    // Only Linux has the file.
    return false;
  }
}
