import { HoldfastError } from '@holdfast/contract';
import { RESERVE_NAME } from '../../src/log-store/log/disk/disk-reserve.js';
import { InvariantViolation } from './checks/invariants.js';
import type { Ledger } from './checks/ledger.js';
import { checkReopened, type Reopened } from './checks/reopen-check.js';
import { endsInOpen, openAndInspect } from './opened-store.js';
import type { SimDisk } from './sim-disk.js';
import { SimFileSystem, type StepKind } from './sim-file-system.js';
import { DIRECTORY, type Loss, type SimWorld } from './sim-world.js';
import type { StoreView } from './store-view.js';

/**
 * The number of power failures to simulate at each I/O event, and the probability of each extra check on a crash state.
 */
export interface Depth {
  readonly powerCuts: number;
  /** Crash again and open a second time. */
  readonly twice: number;
  /** Crash the open itself at each of its I/O events. */
  readonly sweep: number;
  /** Flip a bit in a sealed segment. */
  readonly corrupt: number;
  /** Keep using the store until every job has finished. */
  readonly live: number;
}

export const DEPTH: Depth = { powerCuts: 2, twice: 0.1, sweep: 0.01, corrupt: 0.02, live: 0.003 };

export class CrashStateStats {
  states = 0;
  killed = 0;
  powerCut = 0;
  duringOpen = 0;
  openedTwice = 0;
  damaged = 0;
  rejected = 0;
  continued = 0;
  /** The number of I/O events at which a crash was simulated, by kind. */
  readonly events = new Map<string, number>();
}

type GoOn = (world: SimWorld, ledger: Ledger, loss: Loss) => void;

/**
 * Explores the crash states of one run. At each I/O event it forks the machine, crashes the fork in several ways,
 * reopens the store and checks it against the ledger. The run itself is unaffected.
 */
export class CrashStates {
  readonly tally: CrashStateStats;
  readonly #depth: Depth;
  readonly #goOn: GoOn;
  /** The expected store contents after each commit, by sequence number. */
  #trail = new Map<number, string>();

  constructor(tally: CrashStateStats, depth: Depth, goOn: GoOn) {
    this.tally = tally;
    this.#depth = depth;
    this.#goOn = goOn;
  }

  /** Discards the commits after `foundSeq`, which were lost. */
  rollBackAfter(foundSeq: number): void {
    for (const seq of this.#trail.keys()) if (seq > foundSeq) this.#trail.delete(seq);
  }

  /** Call this when a process has opened the store. */
  begin({ foundSeq, text }: StoreView): void {
    this.#trail = new Map([[foundSeq, text]]);
  }

  /** Call this just before each I/O event. */
  at(world: SimWorld, ledger: Ledger, kind: StepKind, torn: boolean): void {
    const event = torn ? `torn ${kind}` : kind;
    this.tally.events.set(event, (this.tally.events.get(event) ?? 0) + 1);
    this.tally.killed++;
    this.#try(world.fork(), ledger, 'kept');
    for (let cut = 0; cut < this.#depth.powerCuts; cut++) {
      this.tally.powerCut++;
      this.#try(world.fork(), ledger, 'unsynced');
    }
  }

  #try(world: SimWorld, ledger: Ledger, loss: Loss): void {
    const { random, disk } = world;
    world.end(loss);
    const before = disk.copy();
    const { view } = this.#openAndCheck(world, ledger, loss);
    this.#compareTrail(world, view, loss);
    const { twice, sweep, corrupt, live } = this.#depth;
    if (random.chance(twice)) this.#openTwice(world, view);
    if (random.chance(sweep)) this.#sweep(world, before, ledger, view, loss);
    if (random.chance(corrupt)) this.#corrupt(world.fork(before), view);
    if (!random.chance(live)) return;
    this.tally.continued++;
    this.#goOn(world.fork(before), ledger.copy(), loss);
  }

  #openAndCheck(world: SimWorld, ledger: Ledger, loss: Loss): Reopened {
    this.tally.states++;
    const found = openAndInspect(world, loss);
    checkReopened(ledger, found);
    return found;
  }

  /** Checks that the recovered contents equal those of a lossless store at the same commit. */
  #compareTrail({ checks }: SimWorld, { foundSeq, text }: StoreView, loss: Loss): void {
    const known = this.#trail.get(foundSeq);
    if (known === undefined && loss === 'kept') {
      this.#trail.set(foundSeq, text);
      return;
    }
    const last = Math.max(...[...this.#trail.keys()].filter((seq) => seq <= foundSeq));
    const wanted = this.#trail.get(last);
    const describeFailure = () => `commit ${foundSeq} (known: ${last}) had\n${wanted}\nand an open finds\n${text}`;
    checks.that(loss === 'kept' ? 'compaction changes nothing' : 'committed prefix', wanted === text, describeFailure);
  }

  /**
   * Checks that recovery is idempotent: a second open finds the same contents and no torn tail, and modifies only the
   * tail and the segment after it.
   */
  #openTwice(world: SimWorld, first: StoreView): void {
    this.tally.openedTwice++;
    const { checks, disk, random } = world;
    const before = disk.contents();
    world.end(random.chance(0.5) ? 'kept' : 'unsynced');
    const { view } = openAndInspect(world, 'kept');
    checks.that(
      'committed prefix',
      view.text === first.text,
      () => `the first open finds\n${first.text}\nand the second\n${view.text}`,
    );
    checks.that('committed prefix', !view.isTorn, () => 'a second open finds a torn tail');
    const after = disk.contents();
    // The reserve is never synced, so the crash between the opens may change it.
    const touchable = [...segmentsOf(disk).slice(-3), RESERVE_NAME];
    const changed = [...before.keys()].filter((path) => before.get(path) !== after.get(path));
    const old = changed.filter((path) => !touchable.some((name) => path.endsWith(name)));
    checks.that('committed prefix', old.length === 0, () => `a second open has changed ${old.join(', ')}`);
  }

  /**
   * Crashes the open at each of its I/O events. The next open must find the same contents, or an earlier commit if this
   * crash was the first power failure.
   */
  #sweep(from: SimWorld, before: SimDisk, ledger: Ledger, wanted: StoreView, firstLoss: Loss): void {
    for (let step = 0; ; step++) {
      const world = from.fork(before);
      const files = new SimFileSystem(world.disk, world.random, { atStep: step, fault: 'end' });
      if (!endsInOpen(world, files)) return;
      this.tally.duringOpen++;
      this.tally.states++;
      const end = world.random.chance(0.4) ? 'kept' : 'unsynced';
      const loss = firstLoss === 'kept' ? end : 'unsynced';
      world.end(end);
      const found = openAndInspect(world, loss);
      // Later commits were written by the interrupted open.
      const foundSeq = Math.min(found.view.foundSeq, wanted.foundSeq);
      const view = { ...found.view, foundSeq };
      checkReopened(ledger, { ...found, view });
      const describeFailure = () => `an open that crashed at step ${step} turned\n${wanted.text}\ninto\n${view.text}`;
      if (foundSeq < wanted.foundSeq) this.#compareTrail(world, view, 'unsynced');
      else world.checks.that('committed prefix', view.text === wanted.text, describeFailure);
    }
  }

  /** Corrupts a sealed segment. The open must either be rejected without writing or find unchanged contents. */
  #corrupt(world: SimWorld, wanted: StoreView): void {
    const { disk, random, checks } = world;
    const names = segmentsOf(disk);
    if (names.length < 3) return;
    this.tally.damaged++;
    const name = random.pick(names.slice(0, -2));
    const { current } = disk.directory(DIRECTORY).current.get(name)!;
    current[random.below(current.length)]! ^= 1 << random.below(8);
    const damaged = disk.copy().contents();
    try {
      const { view } = openAndInspect(world, 'kept');
      // The open can succeed if the segment is retired, because its frames are not read.
      const describeFailure = () => `${name} is damaged, and an open finds\n${view.text}\nin place of\n${wanted.text}`;
      checks.that('corruption detection', view.text === wanted.text, describeFailure);
    } catch (error) {
      if (!isLogRejection(error)) throw error;
      this.tally.rejected++;
      const isSame = [...disk.contents()].every(([path, bytes]) => damaged.get(path) === bytes);
      checks.that('corruption detection', isSame, () => `an open rejected ${name} but wrote to the disk`);
    }
  }
}

function segmentsOf(disk: SimDisk): string[] {
  const names = [...(disk.directories.get(DIRECTORY)?.current.keys() ?? [])];
  return names.filter((name) => name.endsWith('.segment')).sort();
}

function isLogRejection(error: unknown): boolean {
  if (!(error instanceof InvariantViolation && error.cause instanceof HoldfastError)) return false;
  return error.cause.code === 'LOG_CORRUPT' || error.cause.code === 'LOG_VERSION';
}
