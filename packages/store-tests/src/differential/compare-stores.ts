import type { JobStore, Random, RetentionOptions } from '@holdfast/contract';
import { type MemoryStore, memoryStore, SeededRandom, VirtualClock } from '@holdfast/testing';
import { settled } from '@holdfast/testing/internal';
import { type Operation, type OperationMix, type RestartKind, randomOperations } from './operations.js';
import { StoreDriver, type Tolerances } from './store-driver.js';

/** What a store must be opened with in order to behave like the memory store. */
export interface SubjectEnvironment {
  readonly clock: VirtualClock;
  /** Its `fraction` is always 0.5, so that jitter does not depend on the order in which a store draws numbers. */
  readonly random: Random;
  readonly retention: RetentionOptions;
  /** The seed of this run, for varying the store's own options. */
  readonly seed: number;
}

/** The store under test in one run. */
export interface Subject {
  readonly store: JobStore;
  /**
   * For a store whose timers do not run on the virtual clock: advances that clock and processes what becomes due. Also
   * called with 0 after each step.
   */
  advance?(ms: number): Promise<void>;
  /** Restarts the store. Required if the test has `restarts`. */
  restart?(how: RestartKind): Promise<JobStore>;
  close(): Promise<void>;
}

export interface DifferentialTest extends OperationMix, Tolerances {
  /** The seed of the first run. Each further run adds 1. */
  readonly seed: number;
  readonly runs: number;
  /** The number of operations per run. */
  readonly steps: readonly [min: number, max: number];
  /** Reduces a failing run to the operations that cause the failure. This replays it many times. */
  readonly shrinks?: boolean;
  /** Opens an empty store. */
  open(environment: SubjectEnvironment): Promise<Subject>;
}

interface Failure {
  /** The operations up to and including the one that failed. */
  readonly operations: readonly Operation[];
  readonly error: unknown;
}

const LIMITS = { count: 3, ageMs: 4000 };
/** Tight enough that every kind of limit deletes jobs within a short run. */
const RETENTION: RetentionOptions = {
  completed: LIMITS,
  cancelled: LIMITS,
  dead: LIMITS,
  queues: { b: { completed: { count: 5, ageMs: null, bytes: 12 }, dead: { count: 0 } } },
};

class MidpointRandom extends SeededRandom {
  override fraction(): number {
    return 0.5;
  }
}

/**
 * Applies the same random operations to a store and to the memory store, and compares every result, and the
 * observable state after every step. The memory store is the oracle, so it must not share job logic with any subject.
 * @returns the number of operations applied
 * @throws Error with the seed, the operations and the first difference
 */
export async function compareWithMemoryStore(test: DifferentialTest): Promise<number> {
  let applied = 0;
  for (let seed = test.seed; seed < test.seed + test.runs; seed++) {
    const replay = (operations: readonly Operation[]) => findFailure(test, seed, operations);
    const generated = randomOperations(new SeededRandom(seed), test.steps, test);
    const failure = await replay(generated);
    applied += generated.length;
    if (failure === undefined) continue;
    const { operations, error } = test.shrinks ? await shrink(failure, replay) : failure;
    const steps = operations.map((operation) => JSON.stringify(operation, abbreviateLines)).join('\n');
    throw new Error(`${error}\nReplay with HOLDFAST_SEED=${seed} HOLDFAST_RUNS=1. Operations:\n${steps}`, {
      cause: error,
    });
  }
  return applied;
}

async function findFailure(
  test: DifferentialTest,
  seed: number,
  operations: readonly Operation[],
): Promise<Failure | undefined> {
  const clock = new VirtualClock();
  const subject = await test.open({ clock, random: new MidpointRandom(1), retention: RETENTION, seed });
  const pair = new StorePair(subject, clock, test);
  let started = 0;
  try {
    for (const operation of operations) {
      started++;
      await pair.step(operation);
    }
    return undefined;
  } catch (error) {
    return { operations: operations.slice(0, started), error };
  } finally {
    await pair.close();
  }
}

/** Removes one operation at a time for as long as the run still fails. */
async function shrink(
  failure: Failure,
  replay: (operations: readonly Operation[]) => Promise<Failure | undefined>,
): Promise<Failure> {
  for (let index = 0; index < failure.operations.length; index++) {
    const smaller = await replay(failure.operations.toSpliced(index, 1));
    if (smaller !== undefined) return shrink(smaller, replay);
  }
  return failure;
}

/** The subject and the memory store, on one virtual clock. */
class StorePair {
  readonly #subject: Subject;
  readonly #clock: VirtualClock;
  readonly #memory: MemoryStore;
  readonly #actual: StoreDriver;
  readonly #expected: StoreDriver;
  readonly #test: DifferentialTest;
  #wasClockSetBack = false;

  constructor(subject: Subject, clock: VirtualClock, test: DifferentialTest) {
    this.#test = test;
    this.#subject = subject;
    this.#clock = clock;
    this.#memory = memoryStore({ clock, random: new MidpointRandom(2), retention: RETENTION });
    this.#actual = new StoreDriver(subject.store, test);
    this.#expected = new StoreDriver(this.#memory, test);
  }

  async step(operation: Operation): Promise<void> {
    await this.#apply(operation);
    await (this.#subject.advance?.(0) ?? settled());
    await this.#compare('waitingClaims', (driver) => driver.takeClaimResults());
    await this.#compare('state', (driver) => driver.readState());
    if (this.#test.limits) await this.#compare('limits', (driver) => driver.readLimits());
    await this.#compare('notices', (driver) => driver.readNotices());
  }

  async close(): Promise<void> {
    await this.#subject.close();
    await this.#memory.close();
  }

  #apply(operation: Operation): Promise<unknown> {
    switch (operation.type) {
      case 'advance':
        return this.#subject.advance?.(operation.ms) ?? this.#clock.advance(operation.ms);
      case 'setWall':
        this.#clock.setWall(operation.byMs);
        this.#wasClockSetBack ||= operation.byMs < 0;
        // A store may not notice the jump until its next call.
        return Promise.all([this.#actual.store.queues(), this.#memory.queues()]);
      case 'restart':
        return this.#restart(operation.how);
      default:
        return this.#compare(operation.type, (driver) => driver.apply(operation));
    }
  }

  async #restart(how: RestartKind): Promise<void> {
    if (this.#subject.restart === undefined)
      throw new Error('The test has restarts, but its subject has no restart().');
    this.#actual.store = await this.#subject.restart(how);
    this.#memory.restart(how === 'closed' ? how : 'killed');
    // Jobs that became due in the meantime are made ready by the first timer.
    await this.#clock.advance(0);
    if (how === 'closed') await this.#compare('waitingClaims', (driver) => driver.takeClaimResults());
    this.#actual.abandonClaims();
    this.#expected.abandonClaims();
    // A replay cannot always tell whether a job changed before or after a plan: the log has only timestamps for jobs
    // that were moved or became due, and no record of when a debounced follower was resumed.
    if (this.#test.compacts || this.#test.limits || this.#wasClockSetBack) {
      for (const driver of [this.#actual, this.#expected]) driver.forgetPlan();
    }
  }

  async #compare(name: string, read: (driver: StoreDriver) => unknown): Promise<void> {
    const actual = this.#actual.normalize(await read(this.#actual));
    const expected = this.#expected.normalize(await read(this.#expected));
    // Comparing the JSON first is much faster than walking the fields.
    if (JSON.stringify(actual) === JSON.stringify(expected)) return;
    const difference = firstDifference(actual, expected, name);
    if (difference !== undefined) throw new Error(difference);
  }
}

/** Describes where two values first differ. Ignores key order, and treats an undefined field as absent. */
function firstDifference(actual: unknown, expected: unknown, path: string): string | undefined {
  if (Object.is(actual, expected)) return undefined;
  if (!isObject(actual) || !isObject(expected) || lengthOf(actual) !== lengthOf(expected)) {
    return `${path} is ${JSON.stringify(actual)}, but ${JSON.stringify(expected)} in the memory store`;
  }
  for (const key of Object.keys({ ...actual, ...expected })) {
    const difference = firstDifference(actual[key], expected[key], `${path}.${key}`);
    if (difference !== undefined) return difference;
  }
  return undefined;
}

function isObject(value: unknown): value is Record<string, unknown> {
  return typeof value === 'object' && value !== null;
}

function lengthOf(value: object): number | undefined {
  return Array.isArray(value) ? value.length : undefined;
}

function abbreviateLines(key: string, value: unknown): unknown {
  return key === 'lines' && Array.isArray(value) ? `${value.length} lines` : value;
}
