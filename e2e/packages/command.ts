import { spawn } from 'node:child_process';

export interface Ended {
  readonly code: number | null;
  readonly output: string;
}

interface RunOptions {
  readonly cwd: string;
  readonly env?: object;
  readonly timeoutMs?: number;
}

/** Runs a Node script to completion. */
export function run(script: string, args: readonly string[], options: RunOptions): Promise<Ended> {
  return runProgram(process.execPath, [script, ...args], options);
}

/** Runs a program to completion, and kills it if it times out. */
export function runProgram(
  file: string,
  args: readonly string[],
  { cwd, env = {}, timeoutMs = 180_000 }: RunOptions,
): Promise<Ended> {
  const child = spawn(file, args, {
    cwd,
    env: { ...process.env, NO_COLOR: '1', ...env },
    stdio: ['ignore', 'pipe', 'pipe'],
    timeout: timeoutMs,
    killSignal: 'SIGKILL',
  });
  let output = '';
  for (const stream of [child.stdout, child.stderr]) {
    stream.setEncoding('utf8').on('data', (text: string) => {
      output += text;
    });
  }
  return new Promise((resolve, reject) => {
    child.once('error', reject);
    child.once('close', (code) => resolve({ code, output }));
  });
}

/** Throws unless the program exited with 0. */
export function outputOf({ code, output }: Ended): string {
  if (code !== 0) throw new Error(`The command failed with code ${code}:\n${output}`);
  return output;
}

/** Returns a skip reason if a package manager failed because of the network. Throws for any other failure. */
export function registryProblem({ code, output }: Ended): string | undefined {
  if (code === 0) return undefined;
  const unreachable = /ENOTFOUND|EAI_AGAIN|ECONNREFUSED|ENETUNREACH|ETIMEDOUT|error sending request/i.exec(output);
  if (unreachable !== null) return `the npm registry cannot be reached (${unreachable[0]})`;
  throw new Error(`The installation failed with code ${code}:\n${output}`);
}
