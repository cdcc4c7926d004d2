import { type LeaseToken, StepFailedError } from '@holdfast/contract';
import type { StepOptions, StepRun, StepTransaction, StreamContext } from '@holdfast/core';
import type { Cluster } from '../cluster.js';
import type { ModelJob } from '../model.js';
import type { Process } from '../process.js';
import { STEP_RETRIES } from '../scenario.js';

const INNER_KINDS = ['run', 'run', 'loop', 'transaction'] as const;
const BRANCH_KINDS = [...INNER_KINDS, 'nested'] as const;
const KINDS = [...BRANCH_KINDS, 'nested', 'parallel', 'parallel', 'fallback', 'sleep'] as const;
const OPTIONS: StepOptions[] = [{}, {}, { timeoutMs: 1000 }, STEP_RETRIES];
/** Enough to move values from their stream's head to a page. */
const LARGE_BYTES = 5000;
/** In a long stream. The first size makes a rewrite keep earlier pages, and a few of the last reach the limit. */
const FILLER_BYTES = [70_000, 0, 900_000, 4_000_000, 3_000_000];
/** How long a transaction step waits for its values to be stored. */
const TRANSACTION_WAIT_MS = 1000;
/** The ends of the names of parallel steps. */
export const BRANCHES = [' left', ' right'] as const;
/** Match the names of the steps that have a nested step, and of the nested ones. */
export const LEVELS = [/^nested /, /^\w+ in /] as const;
export const KEPT = 'kept';

/** A streamed value. */
export interface Word {
  /** The label of its job. */
  readonly job: string;
  /** The step that wrote it, a place between steps, or `KEPT`. */
  readonly owner: string;
  readonly text: string;
  /** Only streamed, because the result of a step could not hold it. Readers check and remove it. */
  readonly filler?: string;
}

/** One call of a handler. */
export interface StreamRun {
  readonly context: StreamContext<Word>;
  readonly process: Process;
  /** What it wrote with `keep` before it ended. */
  readonly kept: Word[];
  hasEnded: boolean;
}

/** Returns the values that must be in the stream, in their order. */
type Part = (run: StreamRun) => Promise<Word[]>;

/** The random handler of one job. Its steps return what they have streamed, so its result implies its stream. */
export class StreamScript {
  readonly job: ModelJob;
  readonly label: string;
  /** What each call of each owner has written, after the values of the checkpoint from which it started. */
  readonly calls = new Map<string, Word[][]>();
  /** The results of the runs that have returned. */
  readonly results = new Map<LeaseToken, Word[]>();
  /** All values that were written with `keep`. */
  readonly kept: Word[] = [];
  /** The runs that have streamed a value. */
  readonly writers = new Set<LeaseToken>();
  /** Every call of an owner writes the same values. */
  readonly isRepeatable: boolean;
  /** Its values can exceed the limit of a stream. */
  readonly isLong: boolean;
  /** Each run has other steps among the handler's values, as if it followed a deployment. */
  readonly changesSteps: boolean;
  hasParallelSteps = false;
  /** A transaction may have been recorded without the number of its values. */
  hasSlowTransaction = false;
  readonly #cluster: Cluster;
  readonly #parts: Part[] = [];
  readonly #keepRate: number;
  /** How many values the owners of a repeatable script write at each of their positions. */
  readonly #counts = new Map<string, number>();
  #texts = 0;

  constructor(cluster: Cluster, job: ModelJob) {
    const { random } = cluster;
    this.job = job;
    this.label = job.label;
    this.isRepeatable = random.chance(0.35);
    this.changesSteps = this.isRepeatable && random.chance(0.5);
    this.isLong = random.chance(0.1);
    this.#cluster = cluster;
    this.#keepRate = random.pick([0, 0, 0.3]);
    for (let index = random.below(4); index > 0; index--) {
      const place = `place ${this.#parts.length}`;
      // A replay that wrote nothing here would leave the earlier values, which its result cannot know.
      if (random.chance(0.5)) this.#parts.push((run) => this.#writeAt(run, place, 1));
      this.#parts.push(this.#generate(String(this.#parts.length), KINDS));
    }
    this.#parts.push(async (run) => {
      const written = await this.#writeAt(run, 'last place', 0);
      await run.process.work();
      return written;
    });
  }

  async run(run: StreamRun): Promise<void> {
    const result: Word[] = [];
    run.context.defer(() => Object.assign(run, { hasEnded: true }));
    try {
      for (const part of this.#parts) result.push(...(await part(run)));
    } finally {
      run.hasEnded = true;
    }
    this.results.set(run.context.token, result);
  }

  #generate(path: string, kinds: readonly (typeof KINDS)[number][]): Part {
    const { random, store } = this.#cluster;
    const [kind, options] = [random.pick(kinds), random.pick(OPTIONS)];
    const name = `${kind} ${path}`;
    switch (kind) {
      case 'transaction':
        return store.capabilities.kind === 'log' ? this.#loop(name, 1, options) : this.#transaction(name, options);
      case 'run':
      case 'loop':
        return this.#loop(name, kind === 'run' ? 1 : 3, options);
      case 'nested':
        return this.#nested(name, this.#generate(`in ${path}`, INNER_KINDS), options);
      case 'parallel': {
        this.hasParallelSteps = true;
        const branches = BRANCHES.map((branch) => this.#generate(path + branch, BRANCH_KINDS));
        return async (run) => (await Promise.all(branches.map((branch) => branch(run)))).flat();
      }
      case 'fallback':
        return this.#fallback(name, this.#loop(`${name} instead`, 1, options));
      case 'sleep':
        return ({ context }) => context.step.sleep(name, 100).then(() => []);
    }
  }

  /** A step with a checkpoint between its rounds. */
  #loop(name: string, rounds: number, options: StepOptions): Part {
    return (run) => {
      const callback = async ({ cursor, checkpoint, signal }: StepRun<{ round: number; written: Word[] }>) => {
        const written = this.#begin(name, cursor?.written);
        for (let round = (cursor?.round ?? 0) + 1; ; round++) {
          await this.#write(run, name, written, 0, signal);
          if (round === rounds) return written;
          await checkpoint({ round, written: [...written] });
        }
      };
      return run.context.step.run(name, callback, options);
    };
  }

  #transaction(name: string, options: StepOptions): Part {
    return (run) => {
      const callback = async ({ record, signal }: StepTransaction) => {
        const written = await this.#write(run, name, this.#begin(name), 0, signal);
        const timer = run.process.clock.setTimer(TRANSACTION_WAIT_MS, () =>
          Object.assign(this, { hasSlowTransaction: true }),
        );
        const recorded = await record(written, { transaction: {} as never }).finally(() =>
          run.process.clock.clearTimer(timer),
        );
        if (this.#cluster.random.chance(0.4)) await run.process.work();
        return recorded;
      };
      return run.context.step.transaction(name, callback, options);
    };
  }

  #nested(name: string, inner: Part, options: StepOptions): Part {
    return (run) => {
      const callback = async ({ signal }: StepRun) => {
        const written = await this.#write(run, name, this.#begin(name), 1, signal);
        const [before, middle] = [[...written], await inner(run)];
        await this.#write(run, name, written, 0, signal);
        return [...before, ...middle, ...written.slice(before.length)];
      };
      return run.context.step.run(name, callback, options);
    };
  }

  /** A step that fails for good keeps the values of the call whose error was recorded. */
  #fallback(name: string, instead: Part): Part {
    return async (run) => {
      const decline = (): never => {
        this.#say(run, name, this.#begin(name), 1);
        throw new Error(`Declined in call ${this.calls.get(name)!.length}.`);
      };
      const error = await run.context.step.run(name, decline, { maxAttempts: 1 }).catch((thrown: Error) => thrown);
      const [, call] = (error instanceof StepFailedError && /^Declined in call (\d+)/.exec(error.cause.message)) || [];
      if (call === undefined) throw error;
      return [...this.calls.get(name)![Number(call) - 1]!, ...(await instead(run))];
    };
  }

  #begin(owner: string, earlier: readonly Word[] = []): Word[] {
    const written = [...earlier];
    this.calls.set(owner, [...(this.calls.get(owner) ?? []), written]);
    return written;
  }

  async #writeAt(run: StreamRun, place: string, countMin: number): Promise<Word[]> {
    const written = this.#begin(place);
    if (!this.changesSteps) return await this.#write(run, place, written, countMin);
    const { random } = this.#cluster;
    for (let burst = 0; burst < 2; burst++) {
      // No step moves across a value, because a value that has moved behind the last recorded step is a new one.
      const names = ['a', 'b', 'c'].map((name) => `${name}${burst} at ${place}`);
      while (names.length > 0 && random.chance(0.5)) {
        const [name] = names.splice(random.below(names.length), 1);
        this.#cluster.log(`  ${this.label}: run ${run.context.token} calls ${name}`);
        await run.context.step.run(name!, () => {});
      }
      await this.#write(run, place, written, countMin);
    }
    return written;
  }

  /** A replay cannot compare the values of the handler that were dropped. */
  #repeats(owner: string): boolean {
    return this.isRepeatable || (this.isLong && owner.includes('place'));
  }

  /** The work between two bursts can fail, hang or outlast the lease. The second burst ignores any abort. */
  async #write(run: StreamRun, owner: string, written: Word[], countMin = 0, signal?: AbortSignal): Promise<Word[]> {
    this.#say(run, owner, written, countMin, signal);
    if (this.#cluster.random.chance(0.4)) await run.process.work();
    if (!this.#repeats(owner)) this.#say(run, owner, written, 0, signal);
    return written;
  }

  #say(run: StreamRun, owner: string, written: Word[], countMin: number, signal?: AbortSignal): void {
    const { random } = this.#cluster;
    const position = `${owner} ${written.length}`;
    if (!this.#repeats(owner) || !this.#counts.has(position)) this.#counts.set(position, countMin + random.below(3));
    const burst: Word[] = [];
    for (let count = this.#counts.get(position)!; count > 0; count--) {
      const index = written.length + burst.length;
      const text = this.#repeats(owner) || random.chance(0.5) ? `same ${index}` : `text ${++this.#texts}`;
      burst.push({ job: this.label, owner, text: text.padEnd((index + owner.length) % 4 === 0 ? LARGE_BYTES : 0) });
    }
    written.push(...burst);
    if (random.chance(this.#keepRate)) {
      const word = { job: this.label, owner: KEPT, text: String(++this.#texts) };
      burst.splice(random.below(burst.length + 1), 0, word);
      this.kept.push(word);
      if (!run.hasEnded && !signal?.aborted) run.kept.push(word);
    }
    this.#cluster.log(`  ${this.label}: run ${run.context.token} streams ${show(burst)} in ${owner}`);
    if (burst.length > 0) this.writers.add(run.context.token);
    for (const word of burst)
      run.context.stream(this.isLong ? { ...word, filler: fillerOf(word) } : word, { keep: word.owner === KEPT });
  }
}

export function fillerOf({ owner, text }: Word): string {
  return '.'.repeat(FILLER_BYTES[(owner.length + Number(/\d+/.exec(text)![0])) % FILLER_BYTES.length]!);
}

export function withoutFiller({ filler: _, ...word }: Word): Word {
  return word;
}

export function show(words: readonly Word[]): string {
  return `[${words.map(({ owner, text }) => `${owner}: ${text.trimEnd()}`).join(', ')}]`;
}
