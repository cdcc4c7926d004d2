import { SeededRandom, VirtualClock } from '@holdfast/testing';
import { type EngineOptions, LogEngine } from '../../src/log-store/engine/log-engine.js';
import { retainLast } from '../log-store/model/retain-last.js';
import { Checks } from './checks/invariants.js';
import { SimDisk } from './sim-disk.js';
import type { SimFileSystem } from './sim-file-system.js';

export const DIRECTORY = '/store';

/** What a crash may lose: nothing (`kept`), or anything that was not synced. */
export type Loss = 'kept' | 'unsynced';

/** Settings that are chosen once per run. */
export interface WorldSettings {
  readonly segmentBytes: number;
  /** With 0, a full disk is an ordinary write error. */
  readonly reserveBytes: number;
  readonly compactionStepJobs: number;
  readonly completedKept: number;
  /** Whether some calls use dedupe keys. */
  readonly hasKeys: boolean;
  /** Whether some calls read and commit entries. */
  readonly hasEntries: boolean;
  /** The approximate size of occasional large payloads; `undefined` if all are small. */
  readonly largeBytes: number | undefined;
  /** The wall time until which a process of the previous release is connected, so that the log keeps its format. */
  readonly upgradeAtMs?: number;
}

/** A simulated machine with a disk, a clock and a random source, on which processes start and end. */
export class SimWorld {
  readonly random: SeededRandom;
  readonly settings: WorldSettings;
  disk = new SimDisk();
  readonly clock: VirtualClock;
  readonly checks: Checks;
  latestWallMs: number;

  constructor(seed: number, settings: WorldSettings, checks = new Checks(), wallMs?: number) {
    this.random = new SeededRandom(seed);
    this.settings = settings;
    this.checks = checks;
    this.clock = wallMs === undefined ? new VirtualClock() : new VirtualClock({ wallMs });
    this.latestWallMs = this.clock.now();
  }

  /** Returns an independent copy of the machine with a different random seed. */
  fork(disk = this.disk): SimWorld {
    this.noteWall();
    const fork = new SimWorld(this.random.below(2 ** 32), this.settings, this.checks, this.clock.now());
    fork.disk = disk.copy();
    // Assume that disk space is freed before the next process starts.
    fork.disk.capacityBytes = Number.POSITIVE_INFINITY;
    fork.latestWallMs = this.latestWallMs;
    return fork;
  }

  /** `kept` kills the process; `unsynced` simulates a power failure. */
  end(loss: Loss): void {
    this.clock.dropTimers();
    if (loss === 'kept') this.disk.kill();
    else this.disk.crash(this.random);
  }

  setWall(byMs: number): void {
    this.clock.setWall(byMs);
    this.noteWall();
  }

  noteWall(): void {
    this.latestWallMs = Math.max(this.latestWallMs, this.clock.now());
  }

  /** @throws any error from opening the store */
  open(files: SimFileSystem, onResult: Pick<EngineOptions, 'onFatal' | 'onLeasesDue'>): LogEngine {
    const { segmentBytes, reserveBytes, compactionStepJobs, completedKept, upgradeAtMs = 0 } = this.settings;
    return LogEngine.open({
      log: { directory: DIRECTORY, segmentBytes, reserveBytes },
      fileSystem: files,
      clock: this.clock,
      random: this.random,
      retention: retainLast(completedKept),
      compactionStepJobs,
      hasPreviousProcesses: () => this.latestWallMs < upgradeAtMs,
      ...onResult,
    });
  }
}
