import { METRICS, type MetricName } from '../../load/metrics.js';
import { PEERS, type PeerName } from '../../load/peer.js';
import { type Spread, spreadOf } from '../../runner/statistics.js';
import type { BenchCase, Round, Target } from './bench-case.js';

export type PeerResult = Readonly<Partial<Record<MetricName, Spread>>>;

export interface TargetResult {
  readonly title: string;
  readonly atLeast?: number;
  readonly atMost?: number;
  /** Absent if a peer was not measured. */
  readonly figure?: Spread;
  readonly reached?: boolean;
}

export interface CaseResult {
  readonly name: string;
  readonly title: string;
  readonly jobs: number;
  readonly peers: Readonly<Partial<Record<PeerName, PeerResult>>>;
  readonly targets: readonly TargetResult[];
}

export function summarise(benchCase: BenchCase, jobs: number, rounds: readonly Round[]): CaseResult {
  const peers: Partial<Record<PeerName, PeerResult>> = {};
  for (const peer of PEERS) {
    const runs = rounds.flatMap((round) => round[peer] ?? []);
    if (runs.length > 0) peers[peer] = summarisePeer(runs);
  }
  const targets = benchCase.targets.map((target) => judge(target, rounds));
  return { name: benchCase.name, title: benchCase.title, jobs, peers, targets };
}

function summarisePeer(runs: readonly Partial<Record<MetricName, number>>[]): PeerResult {
  const result: Partial<Record<MetricName, Spread>> = {};
  for (const metric of Object.keys(METRICS) as MetricName[]) {
    const values = runs.flatMap((run) => run[metric] ?? []);
    if (values.length > 0) result[metric] = spreadOf(values);
  }
  return result;
}

/** Uses the median of the per-round ratios, which cancels out anything that slows a whole round. */
function judge({ figure: figureOf, ...target }: Target, rounds: readonly Round[]): TargetResult {
  const figures = rounds.flatMap((round) => figureOf(round) ?? []);
  if (figures.length === 0) return target;
  const figure = spreadOf(figures);
  const { atLeast = Number.NEGATIVE_INFINITY, atMost = Number.POSITIVE_INFINITY } = target;
  return { ...target, figure, reached: figure.median >= atLeast && figure.median <= atMost };
}
