import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as pause } from 'node:timers/promises';
import type { SeededRandom } from '@holdfast/testing';
import { Child } from '../../../torture/machine/child-process.js';
import { monotonicMs } from '../../../torture/machine/monotonic.js';
import type { ChaosEvent, EndEvent } from './events.js';

export const PROCESSES = 4;

/** Only detects a hang; a response normally takes a fraction of a second. */
const RESPONSE_TIMEOUT_MS = 60_000;
const MEMBER = new URL('member.mjs', import.meta.url);

interface Member {
  readonly name: string;
  readonly child: Child;
}

interface CheckResponse {
  readonly ownerPid: number;
  readonly firstSegment: number;
}

/** Keeps four processes running on one directory. Its methods reject if a process hangs or exits unexpectedly. */
export class ProcessGroup {
  readonly directory: string;
  /** The owner's index at the last `check`. */
  owner = 0;
  /** The number of segments that compaction had removed at the last `check`. */
  segmentsRetired = 0;
  readonly #scratch: string;
  readonly #random: SeededRandom;
  readonly #members: Member[];
  readonly #ends: ChaosEvent[] = [];
  readonly #names: string[] = [];
  #requests = 0;

  constructor(scratch: string, random: SeededRandom) {
    this.directory = join(scratch, 'store');
    this.#scratch = scratch;
    this.#random = random;
    this.#members = Array.from({ length: PROCESSES }, () => this.#start());
  }

  /** Waits until every process is making progress, and checks that they agree on the owner. */
  async check(): Promise<void> {
    const responses = await this.#askAll<CheckResponse>('check');
    const owners = [...new Set(responses.map(({ ownerPid }) => ownerPid))];
    this.owner = this.#members.findIndex(({ child }) => child.pid === owners[0]);
    if (owners.length > 1 || this.owner === -1) throw new Error(`The processes report the owners ${owners}.`);
    this.segmentsRetired = responses[0]!.firstSegment - 1;
  }

  async replace(index: number, how: EndEvent['how']): Promise<void> {
    await this.#end(index, how);
    this.#members[index] = this.#start();
  }

  async freeze(index: number, forMs: number): Promise<void> {
    const { child } = this.#members[index]!;
    await child.stop();
    await pause(forMs);
    child.continue();
  }

  /** Processes all remaining jobs, then closes all processes at once. */
  async finish(): Promise<void> {
    await this.#askAll('stopProducing');
    await this.#askAll('drain');
    await Promise.all(this.#members.map((_, index) => this.#end(index, 'close')));
  }

  async killAll(): Promise<void> {
    for (const { child } of this.#members) child.kill();
    await Promise.all(this.#members.map(({ child }) => child.ended));
  }

  /** Reads all journals. A last line that a kill left incomplete is dropped. */
  events(): ChaosEvent[] {
    const journals = this.#names.map((name) => this.#journalOf(name)).filter((path) => existsSync(path));
    const lines = journals.flatMap((path) => readFileSync(path, 'utf8').split('\n').slice(0, -1));
    return [...lines.map((line) => JSON.parse(line) as ChaosEvent), ...this.#ends];
  }

  #start(): Member {
    const name = `p${this.#names.length + 1}`;
    this.#names.push(name);
    const seed = String(this.#random.below(2 ** 32));
    return { name, child: new Child(MEMBER, [this.directory, this.#journalOf(name), name, seed]) };
  }

  async #end(index: number, how: EndEvent['how']): Promise<void> {
    const { name, child } = this.#members[index]!;
    this.#ends.push({ event: 'end', how, isOwner: index === this.owner, process: name, atMs: monotonicMs() });
    if (how === 'kill') child.kill();
    else child.send('0 close');
    const { code, errors } = await unlessHung(child.ended, `${name} did not exit after ${how}`);
    if (code !== (how === 'kill' ? 'SIGKILL' : 0) || errors !== '') {
      throw new Error(`${name} ended with ${code} after ${how}: ${errors}`);
    }
  }

  #askAll<Response>(command: string): Promise<Response[]> {
    const prefix = `${++this.#requests} `;
    const ask = async ({ name, child }: Member) => {
      child.send(`${prefix}${command}`);
      if (await unlessHung(child.waitForLine(new RegExp(`^${prefix}`)), `${name} did not respond to ${command}`)) {
        return JSON.parse(child.lines.at(-1)!.slice(prefix.length)) as Response;
      }
      const { code, errors } = await child.ended;
      throw new Error(`${name} ended unexpectedly with ${code}: ${errors}`);
    };
    return Promise.all(this.#members.map(ask));
  }

  #journalOf(name: string): string {
    return join(this.#scratch, `${name}.jsonl`);
  }
}

function unlessHung<Value>(promise: Promise<Value>, what: string): Promise<Value> {
  return new Promise((resolve, reject) => {
    const timer = setTimeout(() => reject(new Error(`${what} within ${RESPONSE_TIMEOUT_MS} ms.`)), RESPONSE_TIMEOUT_MS);
    promise.then(resolve, reject).finally(() => clearTimeout(timer));
  });
}
