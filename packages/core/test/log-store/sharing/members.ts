import { type ChildProcess, fork } from 'node:child_process';
import { once } from 'node:events';
import { writeFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import type { ClaimRequest, NewJob } from '@holdfast/contract';
import { type LogStore, type LogStoreOptions, openLogStore } from '@holdfast/core';
import { onTestFinished } from 'vitest';
import { scratchDirectory } from '../thread/scratch-directory.js';

export const JOB: NewJob = { queue: 'mail', name: 'send', payload: 'hello', backoff: { kind: 'fixed', baseMs: 0 } };
export const CLAIM: ClaimRequest = { queues: ['mail'], limit: 1, leaseMs: 60_000, worker: 'w' };
export const BY = { actor: 'olga' };
/** For `vi.waitFor`. Generous, because no test here measures speed. */
export const EVENTUALLY = { timeout: 20_000, interval: 10 };

/** Opens the directory in the test's own process. */
export async function join(directory: string, options: Partial<LogStoreOptions> = {}): Promise<LogStore> {
  const store = await openLogStore({ directory, shared: true, ...options });
  onTestFinished(() => store.close().catch(() => {}));
  return store;
}

export function forkChild(program: string, ...programArguments: string[]): ChildProcess {
  const path = fileURLToPath(new URL(`children/${program}`, import.meta.url));
  const child = fork(path, programArguments, { execArgv: [], serialization: 'advanced' });
  onTestFinished(() => void child.kill('SIGKILL'));
  return child;
}

interface Response {
  readonly number: number;
  readonly result?: unknown;
  readonly error?: string;
}

/** Another process with the directory open. */
export class Member {
  /** Forwards each call to the process's store. */
  readonly store = new Proxy({} as LogStore, {
    get:
      (_target, method: string) =>
      (...args: unknown[]) =>
        this.#call(method, args),
  });
  readonly #child: ChildProcess;
  readonly #pending = new Map<number, (response: Response) => void>();

  static async start(directory: string, options: Partial<LogStoreOptions> = {}): Promise<Member> {
    const child = forkChild('member.mjs', JSON.stringify({ directory, ...options }));
    await once(child, 'message');
    return new Member(child);
  }

  private constructor(child: ChildProcess) {
    this.#child = child;
    child.on('message', (response: Response) => this.#pending.get(response.number)?.(response));
  }

  get pid(): number {
    return this.#child.pid!;
  }

  signal(signal: 'SIGSTOP' | 'SIGCONT'): void {
    this.#child.kill(signal);
  }

  /** Blocks the event loop as soon as the call has returned. Resolves with a function that unblocks it. */
  async blockAfter(method: keyof LogStore, ...args: unknown[]): Promise<() => void> {
    const path = `${scratchDirectory()}/unblock`;
    await this.#call(method, args, path);
    return () => writeFileSync(path, '');
  }

  async kill(): Promise<void> {
    const exited = once(this.#child, 'exit');
    this.#child.kill('SIGKILL');
    await exited;
  }

  #call(method: string, args: unknown[], blocksUntil?: string): Promise<unknown> {
    const number = this.#pending.size + 1;
    this.#child.send({ number, method, args, blocksUntil });
    return new Promise((resolve, reject) => {
      this.#pending.set(number, ({ result, error }) =>
        error === undefined ? resolve(result) : reject(new Error(error)),
      );
    });
  }
}

export async function ownerPid(store: LogStore): Promise<number | undefined> {
  return (await store.storage()).sharing?.processes[0]?.pid;
}

export async function countsOf(store: LogStore, queue = 'mail') {
  return (await store.queues([queue]))[0]?.counts;
}
