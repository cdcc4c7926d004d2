import { StoreOpenError } from '@holdfast/contract';
import { SeededRandom, VirtualClock } from '@holdfast/testing';
import { RESERVE_NAME } from '../../src/log-store/log/disk/disk-reserve.js';
import { noteImplicitTransitions } from './checks/implicit-transitions.js';
import { type Checks, InvariantViolation } from './checks/invariants.js';
import { Ledger } from './checks/ledger.js';
import { adoptReopened, checkReopened } from './checks/reopen-check.js';
import { compareWithReplay } from './checks/replay-check.js';
import { type CrashStateStats, CrashStates, type Depth } from './crash-states.js';
import { checkLeases, drain } from './drain.js';
import { inspectStore, openAndInspect } from './opened-store.js';
import type { RunStats } from './run-stats.js';
import { SimClients } from './sim-clients.js';
import { type FaultPlan, SimFileSystem, type StepKind } from './sim-file-system.js';
import { SimProcess } from './sim-process.js';
import { type Loss, SimWorld, type WorldSettings } from './sim-world.js';

const PROCESSES = 5;
/** Fewer processes for runs with large payloads, which every crash state has to copy and read. */
const LARGE_PROCESSES = 2;
/**
 * Payload sizes above which the engine takes different paths: buffers grow, frames and syncs count as large, and reads
 * and compaction are chunked.
 */
const THRESHOLDS_KIB = [16, 64, 128, 256];
const TURNS = 24;
const HOUR_MS = 3_600_000;
/** The number of calls made to a failed store. */
const PROBES = 6;

/**
 * One randomized run: a store used by successive processes on one machine. Clients make calls, syncs complete late, the
 * clock stalls and jumps, the disk fails and fills up, and processes crash, even while opening. Crash states are forked
 * at every I/O event.
 */
export class SimRun {
  readonly world: SimWorld;
  /** A hash of all results. The same seed must give the same hash. */
  transcript = 0;
  readonly #tally: RunStats;
  readonly #clients: SimClients;
  readonly #ledger: Ledger;
  readonly #states: CrashStates;
  /** Set after a failed sync, when the page cache and the disk may disagree. */
  #hasLostPages = false;
  /** What the last crash may have lost. */
  #loss: Loss = 'kept';
  /** Faults injected into the current process. */
  #faults = 0;
  #process: SimProcess | undefined;
  /** The first error found in a crash state. */
  #broken: unknown;
  #wasClosed = false;

  constructor(seed: number, depth: Depth, checks: Checks, states: CrashStateStats, tally: RunStats) {
    this.world = new SimWorld(seed, settingsOf(new SeededRandom(seed)), checks);
    this.#tally = tally;
    this.#ledger = new Ledger(checks);
    this.#clients = new SimClients(this.world);
    this.#states = new CrashStates(states, depth, continueAfterCrash);
  }

  run(): void {
    this.#tally.runs++;
    const { hasKeys, hasEntries, largeBytes, reserveBytes } = this.world.settings;
    if (reserveBytes > 0) this.#tally.withReserve++;
    if (hasKeys) this.#tally.withKeys++;
    if (hasEntries) this.#tally.withEntries++;
    if (largeBytes !== undefined) this.#tally.withLargePayloads++;
    const processes = largeBytes === undefined ? PROCESSES : LARGE_PROCESSES;
    for (let count = 0; count < processes; count++) this.#runProcess(true);
    this.#runProcess(false);
  }

  /** Runs one process, from its attempts to open the store until it ends. */
  #runProcess(withFaults: boolean): void {
    let process: SimProcess | undefined;
    for (let tries = 0; process === undefined; tries++) process = this.#open(withFaults && tries < 3);
    const opened = process;
    this.#unlessEnded(opened.files, () => {
      if (withFaults) this.#stretchBuffers(opened);
      if (withFaults) for (let turn = 0; turn < TURNS && opened.fatal === undefined; turn++) this.#turn(opened);
      else this.#drain(opened);
    });
    this.#leave(opened);
  }

  #open(withFaults: boolean): SimProcess | undefined {
    const { world } = this;
    const ledger = this.#ledger;
    this.#tally.processes++;
    this.#checkRecoverable();
    const files = this.#files(withFaults);
    let process: SimProcess | undefined;
    this.#unlessEnded(files, () => {
      try {
        process = new SimProcess(world, ledger, files);
      } catch (error) {
        if (!(error instanceof StoreOpenError) || this.#faults === 0) throw error;
      }
    });
    if (process === undefined) {
      this.#end(files.ended && world.random.chance(0.5));
      return undefined;
    }
    this.#adopt(process);
    return process;
  }

  /** Updates the ledger: everything that the open found is now durable. */
  #adopt(process: SimProcess): void {
    const ledger = this.#ledger;
    const { epoch } = process;
    ledger.checks.that('ids', epoch > ledger.lastEpoch, () => `epoch ${epoch} follows ${ledger.lastEpoch}`);
    ledger.lastEpoch = epoch;
    const { readFailures } = process.files;
    process.files.readFailures = 0;
    const found = inspectStore(process.engine, this.world, this.#loss);
    adoptReopened(ledger, found);
    process.files.readFailures = readFailures;
    this.#states.begin(found.view);
    this.#loss = 'kept';
    this.#hasLostPages = false;
    this.#process = process;
  }

  /** Checks a fork's recoverable state first, because the real open may itself crash. */
  #checkRecoverable(): void {
    const { world } = this;
    const found = openAndInspect(world.fork(), this.#loss);
    checkReopened(this.#ledger, found);
    const { view } = found;
    world.checks.that(
      'corruption detection',
      !this.#wasClosed || view.recovery === 'clean',
      () => 'a cleanly closed store was recovered as unclean',
    );
    this.#wasClosed = false;
    this.#ledger.rollBackAfter(view.foundSeq);
    this.#states.rollBackAfter(view.foundSeq);
  }

  #files(withFaults: boolean): SimFileSystem {
    const { world } = this;
    const { random, disk } = world;
    const files = new SimFileSystem(disk, random, withFaults ? planOf(random) : undefined);
    files.syncsArePrompt = random.chance(0.3);
    this.#process = undefined;
    this.#faults = 0;
    disk.capacityBytes = Number.POSITIVE_INFINITY;
    if (withFaults) {
      files.shortWrites = random.chance(0.2);
      files.readFailures = random.chance(0.1) ? 0.02 : 0;
      if (random.chance(0.15)) disk.capacityBytes = disk.usedBytes + random.below(6000);
    }
    files.watch = (kind, torn) => this.#watch(kind, torn);
    files.failed = (kind, code, path) => this.#failed(kind, code, path);
    return files;
  }

  #watch(kind: StepKind, torn: boolean): void {
    if (this.#hasLostPages) return;
    try {
      this.#states.at(this.world, this.#ledger, kind, torn);
    } catch (error) {
      // Save the error, because the engine is mid-call and will mistake it for a disk error.
      this.#broken ??= error;
      throw error;
    }
  }

  #failed(kind: StepKind | 'read', code: string, path: string): void {
    this.#faults++;
    this.#tally.count(`${code} on ${kind}`);
    if (kind === 'sync') this.#hasLostPages = true;
    // Failing to read or remove a file, or to fill the reserve, loses no guaranteed data.
    const isHarmless = kind === 'read' || kind === 'remove' || (kind !== 'truncate' && path.endsWith(RESERVE_NAME));
    if (!isHarmless && code === 'EIO' && this.#process !== undefined) this.#process.diskFailed = true;
  }

  /**
   * Writes large jobs of increasing size in separate frames, so that one barely fits or overflows the buffer left by
   * the previous one.
   */
  #stretchBuffers(process: SimProcess): void {
    const { largeBytes } = this.world.settings;
    if (largeBytes === undefined) return;
    for (let step = 0; step < 3 && process.fatal === undefined; step++) {
      this.#clients.enqueueOfLength(process, largeBytes + 4 * step);
      process.endTurn();
    }
  }

  #turn(process: SimProcess): void {
    const { random } = this.world;
    const clients = this.#clients;
    if (this.world.settings.reserveBytes > 0 && random.chance(0.08)) this.#changeFreeSpace();
    for (let calls = 1 + random.below(4); calls > 0; calls--) clients.call(process);
    process.endTurn();
    if (random.chance(0.6)) process.finishSyncs();
    this.#letTimePass(process);
    if (process.leasesDue && random.chance(0.8)) this.#tally.expired += process.expireLeases();
    if (random.chance(0.2)) process.finishSyncs();
    if (process.fatal !== undefined || process.diskFailed) return;
    noteImplicitTransitions(process);
    if (random.chance(0.1)) checkLeases(process);
    if (random.chance(0.1)) compareWithReplay(process);
  }

  /** Simulates other programs filling or freeing the disk. */
  #changeFreeSpace(): void {
    const { random, disk, settings } = this.world;
    const freeBytes = random.pick([0, random.below(settings.reserveBytes), Number.POSITIVE_INFINITY]);
    this.#tally.count(Number.isFinite(freeBytes) ? 'disk filled externally' : 'disk space freed');
    disk.capacityBytes = disk.usedBytes + freeBytes;
  }

  #letTimePass(process: SimProcess): void {
    const { world } = this;
    const { random } = world;
    const way = random.below(100);
    if (way < 55) process.advance(random.below(60));
    else if (way < 75) process.advance(random.below(2500));
    else if (way < 82) this.#stall(random.below(5000));
    else if (way < 86) this.#jump(random.pick([-1, 1]) * random.below(12 * HOUR_MS));
  }

  /** Drains the store with no further faults. */
  #drain(process: SimProcess): void {
    process.files.watch = undefined;
    drain(process, this.#clients);
  }

  #stall(ms: number): void {
    this.#tally.count('stall');
    this.world.clock.stall(ms);
    this.world.noteWall();
  }

  #jump(byMs: number): void {
    this.#tally.count(byMs < 0 ? 'clock set back' : 'clock set forward');
    this.#ledger.clockIsSet(this.world.clock.now());
    this.world.setWall(byMs);
  }

  #leave(process: SimProcess): void {
    const { random } = this.world;
    const { files } = process;
    const isExplained = process.fatal === undefined || files.ended || this.#faults > 0;
    this.world.checks.that(
      'liveness',
      isExplained,
      () => `the store fails on a healthy disk: ${process.fatal?.message}`,
    );
    if (process.fatal !== undefined) this.#probe(process);
    this.#tally.noteEnd(process);
    this.transcript = (this.transcript * 31 + process.transcript) >>> 0;
    if (files.ended) this.#end(random.chance(0.6));
    else if (process.fatal === undefined && random.chance(0.35)) this.#close(process);
    else this.#end(random.chance(0.5));
    this.#clients.processEnded();
  }

  /** Checks that a failed store completes every call, and none successfully. */
  #probe(process: SimProcess): void {
    process.diskFailed = true;
    for (let probe = 0; probe < PROBES; probe++) this.#clients.call(process);
    process.engine.endTurn();
    process.checkAllCompleted();
  }

  #close(process: SimProcess): void {
    let isClosed = false;
    this.#unlessEnded(process.files, () => {
      isClosed = process.close();
    });
    this.#wasClosed = isClosed;
    if (isClosed) this.#tally.count('closed');
    this.#end(!isClosed && this.world.random.chance(0.5));
  }

  #end(powerLost: boolean): void {
    this.#tally.count(powerLost ? 'power cut' : 'process ended');
    this.#loss = powerLost || this.#hasLostPages || this.#loss === 'unsynced' ? 'unsynced' : 'kept';
    this.world.end(powerLost ? 'unsynced' : 'kept');
    this.world.clock.stall(1);
  }

  #unlessEnded(files: SimFileSystem, step: () => void): void {
    try {
      step();
    } catch (error) {
      if (!files.ended || error instanceof InvariantViolation) throw this.#broken ?? error;
    }
    if (this.#broken !== undefined) throw this.#broken;
  }
}

/** Continues from a crash state, checking that the store works normally for the next process. */
function continueAfterCrash(world: SimWorld, ledger: Ledger, loss: Loss): void {
  const process = new SimProcess(world, ledger, new SimFileSystem(world.disk, world.random));
  adoptReopened(ledger, inspectStore(process.engine, world, loss));
  const clients = new SimClients(world, 'later ');
  for (let turn = 0; turn < 5; turn++) {
    clients.call(process);
    process.endTurn();
    if (world.random.chance(0.5)) process.finishSyncs();
  }
  process.finishSyncs();
  drain(process, clients);
  process.close();
}

function settingsOf(random: SeededRandom): WorldSettings {
  const small = {
    segmentBytes: random.pick([700, 1500, 4000, 64 * 1024]),
    compactionStepJobs: random.pick([1, 3]),
    completedKept: random.pick([2, 5, 50]),
    hasKeys: random.chance(0.5),
    hasEntries: random.chance(0.5),
    reserveBytes: random.pick([0, 0, 8, 32]) * 1024,
    largeBytes: undefined,
    ...(random.chance(0.25) && { upgradeAtMs: new VirtualClock().now() + random.below(20_000) }),
  };
  if (!random.chance(0.12)) return small;
  return { ...small, segmentBytes: random.pick([64, 512]) * 1024, largeBytes: random.pick(THRESHOLDS_KIB) * 1024 + 1 };
}

function planOf(random: SeededRandom): FaultPlan | undefined {
  const atStep = random.chance(0.25) ? random.below(16) : random.below(90);
  return random.chance(0.75)
    ? { atStep, fault: random.pick(['end', 'end', 'end', 'EIO', 'EIO', 'ENOSPC']) }
    : undefined;
}
