import { type JobStore, StoreFailedError } from '@holdfast/contract';
import { FaultInjector, VirtualClock } from '@holdfast/testing';
import { expect, vi } from 'vitest';
import { TcpProxy } from '../network/tcp-proxy.js';
import type { CreateStorage, TimedStorage } from './application.js';
import {
  defineSeries,
  expectRecovery,
  handledTicks,
  SERIES_START_MS,
  startObserved,
  TICK_MS,
  untilHandled,
  WITHIN,
} from './tick-series.js';

/** The calls that a tick consists of. */
const STEPS = (['entries', 'jobStates', 'commit'] as const).flatMap((method) =>
  (['before', 'after'] as const).map((when) => ({ method, when })),
);

/** A store with the schedule of `defineSeries`, whose ticks fall due one at a time. */
class Series {
  /** Drives the schedulers' timers, which may run ahead of the store's time. */
  readonly timers = new VirtualClock({ wallMs: SERIES_START_MS });
  readonly store: JobStore;
  readonly #clock: VirtualClock;
  readonly #storage: TimedStorage;
  ticks = 0;

  private constructor(clock: VirtualClock, storage: TimedStorage, store: JobStore) {
    this.#clock = clock;
    this.#storage = storage;
    this.store = store;
  }

  /** Handles the first tick, so that every later one has a previous job. */
  static async use(createStorage: CreateStorage, test: (series: Series) => Promise<void>): Promise<void> {
    const clock = new VirtualClock({ wallMs: SERIES_START_MS });
    const storage = await createStorage(clock);
    const series = new Series(clock, storage, await storage.open());
    try {
      await defineSeries(series.store);
      await series.nextTick();
      await series.expectRecovery();
      await test(series);
    } finally {
      await series.store.close();
    }
  }

  async nextTick(): Promise<void> {
    this.ticks++;
    await this.#clock.advance(TICK_MS);
    await this.#storage.setTime?.(this.#clock.now());
  }

  expectRecovery(): Promise<void> {
    return expectRecovery(this.store, this.timers, this.ticks);
  }
}

/** A process freezes at each call of a tick, another takes over, and then the first resumes. */
export function freezeAtEachCall(createStorage: CreateStorage): Promise<void> {
  return Series.use(createStorage, async (series) => {
    for (const { method, when } of STEPS) {
      await series.nextTick();
      const faults = new FaultInjector(series.store);
      const hold = faults.hold(method, { when });
      const { scheduler, errors } = startObserved(faults.store, series.timers);
      await vi.waitUntil(() => series.timers.advance(0).then(() => hold.held.length > 0), WITHIN);
      await series.expectRecovery();
      hold.release();
      await untilNextRead(faults, series.timers, 0);
      await scheduler.close();
      expect([await handledTicks(series.store), errors], `${when} ${method}`).toEqual([series.ticks, []]);
    }
  });
}

/**
 * Each call of a tick fails, with or without having been applied, and the same scheduler retries.
 */
export function failEachCall(createStorage: CreateStorage): Promise<void> {
  return Series.use(createStorage, async (series) => {
    for (const { method, when } of STEPS) {
      await series.nextTick();
      const faults = new FaultInjector(series.store);
      const failure = new StoreFailedError('unknown', 'Connection lost.');
      faults.fail(method, failure, { when, times: 1 });
      const { scheduler, errors } = startObserved(faults.store, series.timers);
      await vi.waitUntil(() => series.timers.advance(0).then(() => errors.length > 0), WITHIN);
      await untilNextRead(faults, series.timers, 1000);
      await untilHandled(series.store, series.ticks);
      await scheduler.close();
      expect([await handledTicks(series.store), errors.length], `${when} ${method}`).toEqual([series.ticks, 1]);
    }
  });
}

/** A scheduler reads again once it has dealt with the result of its previous call. */
async function untilNextRead(faults: FaultInjector, timers: VirtualClock, stepMs: number): Promise<void> {
  const reads = () => faults.callsTo('entries').length;
  const before = reads();
  await vi.waitUntil(() => timers.advance(stepMs).then(() => reads() > before), WITHIN);
}

/** A database whose time follows a virtual clock. */
export interface TimedDatabase extends TimedStorage {
  readonly url: string;
  /** The default port, for a URL without one. */
  readonly port: number;
  /** Opens a store that has a single connection, and sends nothing on its own. */
  openQuiet(url: string): Promise<JobStore>;
}

/** For SQL stores: the connection loses each request and each response of a tick in turn. */
export async function cutAtEachStep(createDatabase: (clock: VirtualClock) => Promise<TimedDatabase>): Promise<void> {
  let database!: TimedDatabase;
  const createStorage = async (clock: VirtualClock) => {
    database = await createDatabase(clock);
    return database;
  };
  await Series.use(createStorage, async (series) => {
    const { proxy, url } = await TcpProxy.before(database.url, database.port);
    const store = await database.openQuiet(url);
    try {
      const lostRequests = await cutEachPacket(series, store, proxy, 'toServer');
      const lostResponses = await cutEachPacket(series, store, proxy, 'toClient');
      expect(lostRequests).toContain('not applied');
      expect(lostResponses).toContain('not applied');
      expect(lostResponses).toContain('applied');
    } finally {
      await store.close();
      await proxy.close();
    }
  });
}

/** @returns for each cut, whether the tick had been applied */
async function cutEachPacket(series: Series, store: JobStore, proxy: TcpProxy, direction: 'toServer' | 'toClient') {
  const outcomes: ('applied' | 'not applied')[] = [];
  for (let afterPackets = 0; ; afterPackets++) {
    await series.nextTick();
    // Every round starts on a new connection, so that it has the same steps.
    await proxy.during(() => store.queues(), { direction: 'toServer', afterBytes: 0, resets: false });
    await store.queues();
    const cut = { direction, afterPackets, afterBytes: 0, resets: afterPackets % 2 === 0 };
    const { settled, wasCut } = await proxy.during(() => attemptTick(store, series.timers), cut);
    if (settled.status === 'rejected') throw settled.reason;
    const handled = await handledTicks(series.store);
    await series.expectRecovery();
    if (!wasCut) return outcomes;
    outcomes.push(handled === series.ticks ? 'applied' : 'not applied');
  }
}

/** Runs a scheduler until it has handled a tick or failed. */
async function attemptTick(store: JobStore, clock: VirtualClock): Promise<void> {
  const { scheduler, errors } = startObserved(store, clock);
  let ticked = false;
  scheduler.on('tick', () => {
    ticked = true;
  });
  await vi.waitUntil(() => clock.advance(0).then(() => ticked || errors.length > 0), WITHIN);
  await scheduler.close();
}
