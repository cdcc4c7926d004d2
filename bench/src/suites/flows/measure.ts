import { stepRunner } from '../../runner/steps.js';
import { progress } from '../../runner/suite.js';
import type { Subject } from '../store-subjects.js';
import type { Footprint } from './batch-memory.js';
import { GROWTH, type Plan } from './plan.js';
import type { Steps, TreeTimes } from './steps.js';

export interface BatchFigures {
  readonly batch: Footprint;
  readonly plain: Footprint;
}

export interface Measured {
  readonly title: string;
  readonly trees: TreeTimes;
  readonly fanIn: readonly number[];
  /** Only for the log store, which keeps its jobs in the measured process. */
  readonly batches?: { readonly small: BatchFigures; readonly large: BatchFigures };
}

const runStep = stepRunner<Steps>(new URL('./run-step.js', import.meta.url));

export function measure({ title, location }: Subject, redisPort: number | null, plan: Plan): Measured {
  progress(title);
  const ofStore = {
    title,
    trees: runStep('smallTrees', location, redisPort, plan),
    fanIn: runStep('fanIn', location, plan),
  };
  if (location.kind !== 'log') return ofStore;
  const figuresOf = (jobs: number): BatchFigures => ({
    batch: runStep('footprint', location, jobs, true),
    plain: runStep('footprint', location, jobs, false),
  });
  return { ...ofStore, batches: { small: figuresOf(plan.batchJobs), large: figuresOf(GROWTH * plan.batchJobs) } };
}
