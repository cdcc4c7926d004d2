import type { HistogramName } from '@holdfast/contract';

/** The latency metrics that the Storage page offers. */
export const DURATIONS = ['sync', 'append', 'claim', 'queue', 'run'] as const satisfies readonly HistogramName[];
