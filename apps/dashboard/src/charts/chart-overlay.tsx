import type { CSSProperties } from 'react';
import styles from './chart-overlay.module.css';
import { chartText } from './chart-text.js';
import { type Marker, Markers, MarkerTooltip } from './markers.js';
import { type ChartData, type Intervals, type Period, positionOf } from './series.js';
import { type CursorProps, usePeriodSelection } from './use-period-selection.js';

interface ChartOverlayProps extends CursorProps {
  readonly data: ChartData;
  readonly markers: readonly Marker[];
  readonly label: string;
}

/** The interactive layer of a chart: gaps, markers, the cursor and the selection. */
export function ChartOverlay(props: ChartOverlayProps) {
  const { data, markers, label, cursor } = props;
  const { selection, handlers } = usePeriodSelection(data, props);
  const position = cursor === null ? undefined : Math.min(1, (cursor + 0.5) / data.length);
  return (
    // biome-ignore lint/a11y/noNoninteractiveTabindex: the arrow keys move the chart's cursor.
    <div role="img" tabIndex={0} aria-label={label} className={styles.overlay} {...handlers}>
      {data.gaps.map((gap) => (
        <span key={gap.fromMs} className={styles.gap} style={extentOf(data, gap)}>
          <span>{chartText.noData}</span>
        </span>
      ))}
      <Markers intervals={data} markers={markers} />
      {selection !== undefined && <span className={styles.selection} style={extentOf(data, selection)} />}
      {position !== undefined && (
        <>
          <span className={styles.cursor} style={{ left: `${position * 100}%` }} />
          <MarkerTooltip intervals={data} markers={markers} position={position} />
        </>
      )}
      <span className={styles.hint}>{chartText.keyHint}</span>
    </div>
  );
}

function extentOf(intervals: Intervals, { fromMs, toMs }: Period): CSSProperties {
  return { left: `${positionOf(intervals, fromMs) * 100}%`, right: `${(1 - positionOf(intervals, toMs)) * 100}%` };
}
