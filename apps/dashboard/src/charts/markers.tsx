import { classNames } from '../components/class-names.js';
import { formatDayAndMinute } from '../format/time.js';
import styles from './chart-overlay.module.css';
import { chartText } from './chart-text.js';
import { type Intervals, positionOf } from './series.js';

/** Most important first. Each has its own shape as well as its own colour. */
const KINDS = ['failure', 'alert', 'action', 'notice'] as const;
/** Markers closer than this share of the axis would overlap. */
const NEAR = 0.012;
const MAX_DESCRIBED = 4;

/** An event to mark on the time axis. */
export interface Marker {
  readonly key: string;
  readonly atMs: number;
  readonly kind: (typeof KINDS)[number];
  readonly title: string;
}

interface MarkersProps {
  readonly intervals: Intervals;
  readonly markers: readonly Marker[];
}

export function MarkerSymbol({ kind }: Pick<Marker, 'kind'>) {
  return <span className={classNames(styles.symbol, styles[kind])} aria-hidden="true" />;
}

export function MarkerLegend({ markers }: Pick<MarkersProps, 'markers'>) {
  return (
    <p className={styles.legend}>
      {KINDS.filter((kind) => markers.some((marker) => marker.kind === kind)).map((kind) => (
        <span key={kind}>
          <MarkerSymbol kind={kind} /> {chartText.markers[kind]}
        </span>
      ))}
    </p>
  );
}

/** Where markers would overlap, draws only the most important one. */
export function Markers({ intervals, markers }: MarkersProps) {
  const drawn: (Marker & { readonly position: number })[] = [];
  for (const marker of byImportance(markers)) {
    const position = positionOf(intervals, marker.atMs);
    if (drawn.every((other) => Math.abs(other.position - position) > NEAR)) drawn.push({ ...marker, position });
  }
  return drawn.map(({ key, kind, position }) => (
    <span
      key={key}
      data-marker={kind}
      className={classNames(styles.marker, styles[kind])}
      style={{ left: `${position * 100}%` }}
    >
      <MarkerSymbol kind={kind} />
    </span>
  ));
}

/** Describes the markers near a position on the axis, including those that are not drawn. */
export function MarkerTooltip({ intervals, markers, position }: MarkersProps & { readonly position: number }) {
  const reach = NEAR + 0.5 / intervals.length;
  const near = byImportance(markers.filter(({ atMs }) => Math.abs(positionOf(intervals, atMs) - position) <= reach));
  if (near.length === 0) return null;
  return (
    <ul className={styles.tooltip} style={{ left: `${position * 100}%`, translate: `${position * -100}%` }}>
      {near.slice(0, MAX_DESCRIBED).map(({ key, kind, atMs, title }) => (
        <li key={key}>
          <MarkerSymbol kind={kind} /> <time>{formatDayAndMinute(atMs)}</time> {title}
        </li>
      ))}
      {near.length > MAX_DESCRIBED && <li>{chartText.more(near.length - MAX_DESCRIBED)}</li>}
    </ul>
  );
}

function byImportance(markers: readonly Marker[]): Marker[] {
  return markers.toSorted((one, other) => KINDS.indexOf(one.kind) - KINDS.indexOf(other.kind));
}
