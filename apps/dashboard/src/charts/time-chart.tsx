import { type KeyboardEvent, useEffect, useRef } from 'react';
import uPlot from 'uplot';
import 'uplot/dist/uPlot.min.css';
import { onThemeChange } from '../settings/theme.js';
import { chartColours } from './chart-colours.js';
import { chartOptions } from './chart-options.js';
import type { TimeSeries } from './series.js';
import styles from './time-chart.module.css';

export interface TimeChartProps {
  readonly data: TimeSeries;
  readonly scale: 'linear' | 'log';
  readonly format: (value: number) => string;
  readonly label: string;
  /** Index of the point under the cursor, or `null`. */
  readonly cursor: number | null;
  readonly onCursor: (index: number | null) => void;
}

/** A uPlot line chart. New data updates the existing plot, and a theme change recreates it. */
export default function TimeChart(props: TimeChartProps) {
  const container = useRef<HTMLDivElement>(null);
  const plot = useRef<uPlot>(undefined);
  const latest = useRef(props);
  latest.current = props;
  const lines = props.data.series.map((line) => line.label).join();
  // biome-ignore lint/correctness/useExhaustiveDependencies: recreate the plot when its series change.
  useEffect(() => {
    const element = container.current;
    return element === null ? undefined : mountPlot(element, plot, latest);
  }, [lines]);
  useEffect(() => plot.current?.setData(plotData(props.data)), [props.data]);
  useEffect(() => plot.current && showCursor(plot.current, props.cursor), [props.cursor]);
  return (
    <div
      ref={container}
      role="img"
      // biome-ignore lint/a11y/noNoninteractiveTabindex: the arrow keys move the chart's cursor.
      tabIndex={0}
      aria-label={props.label}
      className={styles.plot}
      onKeyDown={(event) => moveCursor(event, props)}
      onBlur={() => props.onCursor(null)}
    />
  );
}

function mountPlot(
  element: HTMLDivElement,
  plot: { current: uPlot | undefined },
  latest: { readonly current: TimeChartProps },
): () => void {
  const make = () => {
    plot.current?.destroy();
    const { data, scale, format } = latest.current;
    const options = chartOptions({
      width: element.clientWidth,
      height: element.clientHeight,
      colours: chartColours(element),
      series: data.series,
      scale,
      format,
      onCursor: (index) => latest.current.onCursor(index),
    });
    plot.current = new uPlot(options, plotData(data), element);
  };
  make();
  const observer = new ResizeObserver(() =>
    plot.current?.setSize({ width: element.clientWidth, height: element.clientHeight }),
  );
  observer.observe(element);
  const unsubscribe = onThemeChange(make);
  return () => {
    unsubscribe();
    observer.disconnect();
    plot.current?.destroy();
    plot.current = undefined;
  };
}

/** uPlot moves its own cursor on pointer events. This applies cursor changes made with the keyboard. */
function showCursor(plot: uPlot, index: number | null): void {
  if ((plot.cursor.idx ?? null) === index) return;
  const seconds = index === null ? undefined : plot.data[0][index];
  const left = seconds === undefined ? -10 : plot.valToPos(seconds, 'x');
  plot.setCursor({ left, top: left });
}

function plotData(data: TimeSeries): uPlot.AlignedData {
  return [data.timesMs.map((ms) => ms / 1_000), ...data.series.map((line) => [...line.values])];
}

function moveCursor(event: KeyboardEvent, { data, cursor, onCursor }: TimeChartProps): void {
  const last = data.timesMs.length - 1;
  const from = cursor ?? last + 1;
  const target = { ArrowLeft: from - 1, ArrowRight: from + 1, Home: 0, End: last }[event.key];
  if (target === undefined) return;
  event.preventDefault();
  onCursor(Math.min(last, Math.max(0, target)));
}
