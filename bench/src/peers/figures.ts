import { formatCount } from '../runner/format.js';

const digits = (places: number) => (value: number) => value.toFixed(places);

/** The figures that a workload can measure. */
export const FIGURES = {
  jobsPerSecond: { title: 'jobs/s', better: 'more', format: formatCount },
  p50Ms: { title: 'p50 ms', better: 'less', format: digits(2) },
  p99Ms: { title: 'p99 ms', better: 'less', format: digits(2) },
  cpuMicroseconds: { title: 'CPU µs/job', better: 'less', format: digits(1) },
} as const;

export type FigureName = keyof typeof FIGURES;

export type Figures = Readonly<Partial<Record<FigureName, number>>>;

/** Returns how many times better the reference is, or `undefined` if either figure is missing or zero. */
export function timesBetter(name: FigureName, reference: Figures, other: Figures): number | undefined {
  const own = reference[name];
  const others = other[name];
  if (own === undefined || others === undefined || own <= 0 || others <= 0) return undefined;
  return FIGURES[name].better === 'more' ? own / others : others / own;
}
