import type { Metrics } from '../../load/metrics.js';
import type { Peer, PeerName } from '../../load/peer.js';

/** The metrics of each peer in one round. */
export type Round = Readonly<Partial<Record<PeerName, Metrics>>>;

/** A performance target, compared with the median over all rounds. */
export interface Target {
  readonly title: string;
  readonly atLeast?: number;
  readonly atMost?: number;
  /** Returns `undefined` if a peer was not measured. */
  readonly figure: (round: Round) => number | undefined;
}

export interface BenchRun {
  /** An empty directory for this run. */
  readonly directory: string;
  readonly jobs: number;
  /** Opens the peer being measured. The case must close it. */
  open(): Promise<Peer>;
}

export interface BenchCase {
  readonly name: string;
  /** The label in the results table. */
  readonly title: string;
  readonly peers: readonly PeerName[];
  /** The number of jobs at `--scale 1`. */
  readonly jobs: number;
  /** Added to the duration of every fsync (see shim/slow-sync.c). */
  readonly syncDelayMs?: number;
  readonly targets: readonly Target[];
  run(run: BenchRun): Promise<Metrics>;
}
