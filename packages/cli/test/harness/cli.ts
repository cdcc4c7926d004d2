import { createHash } from 'node:crypto';
import { mkdtempSync, readdirSync, readFileSync, rmSync, statSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { Readable, Writable } from 'node:stream';
import { setTimeout as delay } from 'node:timers/promises';
import { onTestFinished } from 'vitest';
import { run } from '../../src/run.js';

/** Creates a temporary directory that is removed when the current test ends. */
export function scratchDirectory(): string {
  const directory = mkdtempSync(join(tmpdir(), 'holdfast-cli-'));
  onTestFinished(() => rmSync(directory, { recursive: true, force: true }));
  return directory;
}

/** A stream that collects its output. */
export class Sink extends Writable {
  text = '';
  readonly isTTY: boolean;

  constructor(isTTY = false) {
    super();
    this.isTTY = isTTY;
  }

  override _write(chunk: Buffer, _encoding: BufferEncoding, done: () => void): void {
    this.text += chunk.toString('utf8');
    done();
  }
}

/** Polls with a delay, because busy waiting would take CPU time from the awaited process. */
export async function until(condition: () => boolean | Promise<boolean>): Promise<void> {
  while (!(await condition())) await delay(20);
}

export interface Ended {
  readonly code: number;
  readonly out: string;
  readonly err: string;
}

interface Surroundings {
  readonly isTTY?: boolean;
  readonly env?: Record<string, string>;
  readonly input?: string;
  readonly stdout?: Sink;
  readonly stderr?: Sink;
  monotonicMs?(): number;
  now?(): number;
  stopped?(): Promise<void>;
}

/** Runs a `holdfast` command line in this process. */
export async function holdfast(words: readonly string[], surroundings: Surroundings = {}): Promise<Ended> {
  const { isTTY = false, env = {}, monotonicMs = () => 0, now = () => 1_790_000_000_000 } = surroundings;
  const { stopped = async () => {}, input = '' } = surroundings;
  const stdin = () => Readable.from([Buffer.from(input)]);
  const { stdout = new Sink(isTTY), stderr = new Sink(isTTY) } = surroundings;
  // If the last file that Node.js examined is a socket, `realpathSync` stops following symbolic links, and a command's
  // dynamic import then cannot find the dependencies of a linked package. Examining another file resets that.
  statSync(tmpdir());
  const code = await run(words, { stdin, stdout, stderr, env, now, monotonicMs, stopped });
  return { code, out: stdout.text, err: stderr.text };
}

export interface RunningCommand {
  readonly firstLine: string;
  readonly stderr: Sink;
  /** Has the effect of a termination signal. @returns the exit code */
  stop(): Promise<number>;
}

/** Starts a server command in this process, and resolves once it has printed a line. It stops when the test ends. */
export async function startCommand(words: readonly string[]): Promise<RunningCommand> {
  const [stdout, stderr] = [new Sink(), new Sink()];
  let signal: () => void;
  const stopped = new Promise<void>((resolve) => {
    signal = resolve;
  });
  let hasEnded = false;
  const ended = holdfast(words, { stdout, stderr, now: Date.now, stopped: () => stopped }).finally(() => {
    hasEnded = true;
  });
  const stop = async () => {
    signal();
    return (await ended).code;
  };
  onTestFinished(async () => void (await stop()));
  await until(() => hasEnded || stdout.text.includes('\n'));
  if (hasEnded) throw new Error(`The command exited with code ${await stop()}: ${stderr.text}`);
  return { firstLine: stdout.text.split('\n')[0]!, stderr, stop };
}

/** The parsed lines of a dump. */
export function jsonLines(text: string): Record<string, unknown>[] {
  return text
    .split('\n')
    .filter((line) => line !== '')
    .map((line) => JSON.parse(line) as Record<string, unknown>);
}

/** The names, sizes, times and hashes of a directory's files, for checking that nothing changed. */
export function stateOf(directory: string): string[] {
  return readdirSync(directory)
    .sort()
    .map((name) => {
      const path = join(directory, name);
      const { mtimeMs, size } = statSync(path);
      return `${name} ${size} ${mtimeMs} ${createHash('sha256').update(readFileSync(path)).digest('hex')}`;
    });
}

export function segmentsOf(directory: string): string[] {
  return readdirSync(directory)
    .filter((name) => name.endsWith('.segment'))
    .sort()
    .map((name) => join(directory, name));
}

export function flipByte(file: string, offset: number): void {
  changeFile(file, (bytes) => {
    bytes[offset]! ^= 0x10;
    return bytes;
  });
}

/** Truncates the last `length` written bytes, along with the preallocated zeros after them. */
export function cutEnd(file: string, length: number): void {
  changeFile(file, (bytes) => bytes.subarray(0, bytes.findLastIndex((byte) => byte !== 0) + 1 - length));
}

function changeFile(file: string, change: (bytes: Buffer) => Buffer): void {
  writeFileSync(file, change(readFileSync(file)));
}
