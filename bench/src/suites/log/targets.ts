import type { MetricName } from '../../load/metrics.js';
import type { PeerName } from '../../load/peer.js';
import type { Round, Target } from './bench-case.js';

/** The ratio of Holdfast's metric to a peer's. */
export function times(metric: MetricName, peer: PeerName): Target['figure'] {
  return ({ holdfast, ...others }: Round) => {
    const own = holdfast?.[metric];
    const other = (others as Round)[peer]?.[metric];
    return own === undefined || other === undefined ? undefined : own / other;
  };
}

/** One of Holdfast's metrics, optionally divided by another. */
export function own(metric: MetricName, divisor?: MetricName): Target['figure'] {
  return ({ holdfast }: Round) => {
    const figure = holdfast?.[metric];
    const by = divisor === undefined ? 1 : holdfast?.[divisor];
    return figure === undefined || by === undefined ? undefined : figure / by;
  };
}
