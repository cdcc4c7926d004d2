import type { SqlStore } from '@holdfast/sql-store';
import { SeededRandom } from '@holdfast/testing';
import { chooseSeed } from '@holdfast/testing/internal';
import { expect, vi } from 'vitest';
import { CUT_CALLS, type CutCall } from '../network/cut-calls.js';
import { type Cut, type Direction, TcpProxy } from '../network/tcp-proxy.js';
import type { ConcurrentCallsSuite, ReadableHarness } from './concurrent-calls.js';

/**
 * The number of random cut positions per direction, in addition to the last bytes. HOLDFAST_CUTS=all tries every byte.
 */
const CUTS = process.env.HOLDFAST_CUTS ?? '2';
const TEST_MS = process.env.HOLDFAST_CUTS === undefined ? 120_000 : 4 * 3_600_000;
const DIRECTIONS: readonly Direction[] = ['toServer', 'toClient'];
const WITHIN = { timeout: 15_000, interval: 20 };
/**
 * A call's last byte is estimated from the previous call, whose numbers may be shorter, so hitting it can take several
 * tries.
 */
const AIMS_MAX = 10;
const SWEEP_EVERY = 100;
/** Retains all jobs, so that they can be counted. */
const KEPT = { count: 1_000_000, ageMs: null };

type Ending = 'resolved' | 'rejected' | 'unknown, done' | 'unknown, not done';

/** @param port The default port, for URLs without one. */
export function exerciseCuts<Transaction>(
  databaseTest: ConcurrentCallsSuite<Transaction>['databaseTest'],
  port: number,
): void {
  const seed = chooseSeed();
  const test = async (harness: ReadableHarness<Transaction>) => {
    const socketsBefore = openSockets();
    const { proxy, url } = await TcpProxy.before(harness.url, port);
    try {
      await cutAll(harness, url, proxy, new SeededRandom(seed));
      await vi.waitFor(() => expect(proxy.sockets).toBe(0), WITHIN);
      await vi.waitFor(() => expect(openSockets()).toBeLessThanOrEqual(socketsBefore), WITHIN);
    } finally {
      await proxy.close();
    }
  };
  databaseTest(
    `a call whose connection is cut at any byte reports its outcome correctly (HOLDFAST_SEED=${seed})`,
    test,
    TEST_MS,
  );
}

function openSockets(): number {
  return process.getActiveResourcesInfo().filter((kind) => kind === 'TCPSocketWrap').length;
}

async function cutAll(
  harness: ReadableHarness<unknown>,
  url: string,
  proxy: TcpProxy,
  random: SeededRandom,
): Promise<void> {
  // With a single connection, a leaked pool slot would block the next call.
  const options = { session: false, connectionsMax: 1, retention: { completed: KEPT } };
  const witness = await harness.open(options);
  const store = await harness.open({ ...options, connectionString: url });
  // `sweepNow` turns off automatic sweeps, so only the calls cause traffic and leases expire only on request.
  for (const each of [witness, store]) await each.sweepNow();
  for (const [queue, call] of Object.entries(CUT_CALLS)) {
    await new CutSeries({ store, witness, proxy, random, queue, call }).run();
    expect(store.health().status).toBe('open');
    await vi.waitFor(() => expect(proxy.sockets).toBeLessThanOrEqual(2), WITHIN);
  }
  for (const each of [witness, store]) await each.close();
}

interface SeriesParts {
  readonly store: SqlStore<unknown>;
  readonly witness: SqlStore<unknown>;
  readonly proxy: TcpProxy;
  readonly random: SeededRandom;
  readonly queue: string;
  readonly call: CutCall;
}

/** Repeats one kind of call, cutting its connection at a different byte each time. */
class CutSeries {
  readonly #parts: SeriesParts;
  readonly #endings: Partial<Record<Ending, number>> = {};
  #calls = 0;

  constructor(parts: SeriesParts) {
    this.#parts = parts;
  }

  async run(): Promise<void> {
    // The first call also creates the queue, so its byte counts are not typical.
    await this.#make();
    const bytes = await this.#loseLastAnswer();
    for (const direction of DIRECTIONS) {
      await (CUTS === 'all' ? this.#cutEverywhere(direction) : this.#cutSomewhere(direction, bytes[direction]));
    }
    await this.#expectNothingLate();
    if (process.env.HOLDFAST_CUTS !== undefined) console.log(this.#parts.queue, bytes, this.#endings);
  }

  /**
   * Cuts a call after the server has committed, but before the response is complete.
   * @returns the byte counts of an uninterrupted call
   */
  async #loseLastAnswer(): Promise<Record<Direction, number>> {
    let lostBytes = 1;
    for (let aims = 0; aims < AIMS_MAX; aims++) {
      const { carried } = await this.#make();
      const { ending, wasCut } = await this.#make(this.#cutAt('toClient', carried.toClient - lostBytes));
      if (ending === 'unknown, done') return carried;
      // On MySQL, a statement that restores the session's timeouts follows the commit, so the cut must come earlier.
      if (wasCut && ending === 'resolved') lostBytes += 8;
    }
    throw new Error(`No cut of ${this.#parts.queue} fell between its commit and its response.`);
  }

  /** Continues until a call finishes before its cut, because calls get longer as job numbers grow. */
  async #cutEverywhere(direction: Direction): Promise<void> {
    let place = 0;
    while ((await this.#make(this.#cutAt(direction, place))).wasCut) place++;
  }

  async #cutSomewhere(direction: Direction, bytes: number): Promise<void> {
    const drawn = Array.from({ length: Number(CUTS) }, () => this.#parts.random.below(bytes));
    // Also cuts just before and just after the last byte of the request.
    const last = direction === 'toServer' ? [bytes - 1, bytes] : [];
    for (const place of [...drawn, ...last]) await this.#make(this.#cutAt(direction, place));
  }

  #cutAt(direction: Direction, afterBytes: number): Cut {
    return { direction, afterBytes, resets: this.#parts.random.chance(0.5) };
  }

  async #make(cut?: Cut) {
    const { store, witness, proxy, queue, call } = this.#parts;
    const what = `${queue}, cut ${JSON.stringify(cut)}`;
    if (++this.#calls % SWEEP_EVERY === 0) await witness.sweepNow();
    const prepared = await call.prepare({ store, witness, queue, name: `call ${1_000_000 + this.#calls}` }, call.jobs);
    if (call.connects === true) await proxy.during(() => store.queues([queue]), this.#cutAt('toServer', 0));
    const { settled, wasCut, carried } = await proxy.during(prepared.make, cut);
    const done = await prepared.done();
    const ending = endingOf(settled, done > 0, what);
    expect(ending === 'resolved' || wasCut, `${what} fails only by a cut`).toBe(true);
    const allowed = { resolved: [call.jobs], rejected: [0] }[ending as string] ?? [0, call.jobs];
    expect(allowed, `${what} is ${ending}`).toContain(done);
    await prepared.followUp(done > 0);
    expect(await prepared.done(), `${what} is applied exactly once`).toBe(call.jobs);
    if (wasCut) this.#endings[ending] = (this.#endings[ending] ?? 0) + 1;
    return { ending, wasCut, carried };
  }

  /** Checks that no interrupted call was applied after it had been found unapplied. */
  async #expectNothingLate(): Promise<void> {
    const { witness, queue, call } = this.#parts;
    const [summary] = await witness.queues([queue]);
    const jobs = Object.values(summary?.counts ?? {}).reduce((sum, count) => sum + count, 0);
    expect(jobs, queue).toBe(this.#calls * call.jobs);
  }
}

function endingOf(settled: PromiseSettledResult<unknown>, isDone: boolean, what: string): Ending {
  if (settled.status === 'fulfilled') return 'resolved';
  expect(settled.reason, what).toMatchObject({ code: 'STORE_FAILED' });
  if (settled.reason.outcome === 'rejected') return 'rejected';
  return isDone ? 'unknown, done' : 'unknown, not done';
}
