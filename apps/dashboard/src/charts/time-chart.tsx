import { type ReactNode, useEffect, useRef } from 'react';
import uPlot from 'uplot';
import 'uplot/dist/uPlot.min.css';
import { useSetting } from '../settings/stored-setting.js';
import { onThemeChange } from '../settings/theme.js';
import { type TimeZone, timeZoneSetting } from '../settings/time-zone.js';
import { chartColours } from './chart-colours.js';
import { chartOptions, PLOT_MARGINS } from './chart-options.js';
import { type ChartData, startOf } from './series.js';
import styles from './time-chart.module.css';

interface TimeChartProps {
  readonly data: ChartData;
  /** Laid over the area between the axes. */
  readonly children: ReactNode;
}

/** Draws with uPlot. New values update the plot. A change of its series, scale, theme or time zone recreates it. */
export function TimeChart({ data, children }: TimeChartProps) {
  const container = useRef<HTMLDivElement>(null);
  const plot = useRef<uPlot>(undefined);
  const latest = useRef(data);
  latest.current = data;
  const zone = useSetting(timeZoneSetting);
  const structure = JSON.stringify([data.scale, data.series.map(({ tone, shape }) => [tone, shape])]);
  // biome-ignore lint/correctness/useExhaustiveDependencies: uPlot reads the structure only when it creates a plot.
  useEffect(() => {
    const element = container.current;
    return element === null ? undefined : mountPlot(element, plot, () => latest.current, zone);
  }, [zone, structure]);
  useEffect(() => plot.current?.setData(plotData(data)), [data]);
  return (
    <div className={styles.chart}>
      <div ref={container} className={styles.canvas} />
      <div className={styles.area} style={PLOT_MARGINS}>
        {children}
      </div>
    </div>
  );
}

function mountPlot(
  element: HTMLDivElement,
  plot: { current: uPlot | undefined },
  data: () => ChartData,
  zone: TimeZone,
): () => void {
  const size = () => ({ width: element.clientWidth, height: element.clientHeight });
  const make = () => {
    plot.current?.destroy();
    plot.current = new uPlot(
      { ...size(), ...chartOptions(data, chartColours(element), zone) },
      plotData(data()),
      element,
    );
  };
  make();
  const observer = new ResizeObserver(() => plot.current?.setSize(size()));
  observer.observe(element);
  const unsubscribe = onThemeChange(make);
  // Unlike other text, that on a canvas stays in the fallback font until it is drawn again.
  document.fonts.addEventListener('loadingdone', make);
  return () => {
    document.fonts.removeEventListener('loadingdone', make);
    unsubscribe();
    observer.disconnect();
    plot.current?.destroy();
    plot.current = undefined;
  };
}

/** Each value is drawn in the middle of its interval. */
function plotData(data: ChartData): uPlot.AlignedData {
  const timesMs = Array.from({ length: data.length }, (_, index) => startOf(data, index + 0.5));
  return [timesMs, ...data.series.map((line) => [...line.values])];
}
