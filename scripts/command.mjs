// Starts other programs from the repository root, with the installed tools on PATH.
import { spawn } from 'node:child_process';
import { existsSync, readFileSync } from 'node:fs';
import { setPriority } from 'node:os';
import { delimiter, join } from 'node:path';
import { createInterface } from 'node:readline';
import { windowsCommandLine } from './windows-command-line.mjs';

export const root = join(import.meta.dirname, '..');

/** Whether npm runs this script, and not pnpm or Yarn. */
// biome-ignore lint/suspicious/noUndeclaredEnvVars: Turbo does not run these scripts.
export const startedByNpm = process.env.npm_config_user_agent?.startsWith('npm/') === true;

const windows = process.platform === 'win32';
const binaries = join(root, 'node_modules', '.bin');

/**
 * @typedef {object} Command
 * @property {string} file
 * @property {readonly string[]} args
 * @property {Readonly<Record<string, string>>} [env] Added to this process's environment.
 * @property {string} [cwd] The default is the repository root.
 * @property {boolean} [shell] Only for Windows, where Node starts .cmd files only through a shell.
 * @property {number} [niceness] The Unix nice value.
 *
 * @typedef {(command: Command) => Promise<number>} Execute Runs a command and returns its exit code.
 */

/**
 * A program from the node_modules of the root or of `packageFolder`.
 *
 * @param {string} name
 * @param {readonly string[]} args
 * @param {string} [packageFolder]
 * @returns {Command}
 */
export function localCommand(name, args, packageFolder = '.') {
  return { file: join(root, packageFolder, 'node_modules', '.bin', windows ? `${name}.cmd` : name), args };
}

/**
 * The pinned pnpm version. Before the first install, npx downloads it.
 *
 * @param {readonly string[]} args
 * @returns {Command}
 */
export function pnpmCommand(args) {
  const local = localCommand('pnpm', args);
  if (existsSync(local.file)) return local;
  const { packageManager } = JSON.parse(readFileSync(join(root, 'package.json'), 'utf8'));
  return { file: windows ? 'npx.cmd' : 'npx', args: ['--yes', '--prefer-offline', packageManager, ...args] };
}

/**
 * @param {readonly string[]} args
 * @returns {Command}
 */
export function npmCommand(args) {
  return { file: windows ? 'npm.cmd' : 'npm', args };
}

/**
 * A program that runs outside the workspace. The user's own version takes precedence over the workspace's.
 *
 * @param {string} file
 * @param {readonly string[]} args
 * @param {string} cwd
 * @returns {Command}
 */
export function userCommand(file, args, cwd) {
  const folders = (process.env.PATH ?? '').split(delimiter).filter((folder) => folder !== binaries);
  return { file, args, cwd, shell: windows, env: { PATH: [...folders, binaries].join(delimiter) } };
}

/**
 * Runs a command with inherited output and returns its exit code. SIGINT and SIGTERM are forwarded to it.
 *
 * @param {Command} command
 * @returns {Promise<number>}
 */
export async function runCommand(command) {
  const child = start(command, 'inherit');
  return ended(child, 'exit');
}

/**
 * Runs a command and captures its output.
 *
 * @param {Command} command
 * @param {(line: string) => void} [onLine] Receives each line as it is printed.
 * @returns {Promise<{ readonly code: number, readonly output: string }>}
 */
export async function readCommand(command, onLine) {
  const child = start(command, 'pipe');
  let output = '';
  for (const stream of [child.stdout, child.stderr]) {
    stream?.setEncoding('utf8').on('data', (/** @type {string} */ text) => {
      output += text;
    });
    if (stream && onLine) createInterface({ input: stream }).on('line', onLine);
  }
  return { code: await ended(child, 'close'), output };
}

/**
 * @param {import('node:child_process').ChildProcess} child
 * @param {'exit' | 'close'} event
 * @returns {Promise<number>}
 */
function ended(child, event) {
  const forward = (/** @type {NodeJS.Signals} */ signal) => child.kill(signal);
  process.on('SIGINT', forward);
  process.on('SIGTERM', forward);
  return new Promise((/** @type {(code: number) => void} */ resolve, reject) => {
    child.once('error', reject);
    child.once(event, (code, signal) => resolve(code ?? (signal === 'SIGINT' ? 130 : 143)));
  }).finally(() => {
    process.off('SIGINT', forward);
    process.off('SIGTERM', forward);
  });
}

/**
 * @param {Command} command
 * @param {'inherit' | 'pipe'} output
 */
function start({ file, args, env = {}, cwd = root, shell = file.endsWith('.cmd'), niceness = 0 }, output) {
  const child = spawn(shell ? windowsCommandLine([file, ...args]) : file, shell ? [] : args, {
    cwd,
    stdio: output === 'inherit' ? 'inherit' : ['ignore', 'pipe', 'pipe'],
    shell,
    env: {
      ...process.env,
      PATH: `${binaries}${delimiter}${process.env.PATH ?? ''}`,
      TURBO_TELEMETRY_DISABLED: '1',
      ...env,
    },
  });
  // Set at once, so that the command's own child processes inherit the priority.
  if (niceness > 0 && child.pid !== undefined) setPriority(child.pid, niceness);
  return child;
}
