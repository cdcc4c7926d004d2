import { stepRunner } from '../../runner/steps.js';
import { progress } from '../../runner/suite.js';
import type { Subject } from '../store-subjects.js';
import type { Footprint } from './batch-memory.js';
import type { Plan } from './plan.js';
import type { Steps, TreeTimes } from './steps.js';

export interface BatchFigures {
  readonly batch: Footprint;
  readonly plain: Footprint;
}

export interface Measured {
  readonly title: string;
  readonly trees: TreeTimes;
  /** Only for the log store, which keeps its jobs in the measured process. */
  readonly batches?: BatchFigures;
}

const runStep = stepRunner<Steps>(new URL('./run-step.js', import.meta.url));

export function measure({ title, location }: Subject, redisPort: number | null, plan: Plan): Measured {
  progress(title);
  const trees = runStep('smallTrees', location, redisPort, plan);
  if (location.kind !== 'log') return { title, trees };
  const batch = runStep('footprint', location, plan.batchJobs, true);
  const plain = runStep('footprint', location, plan.batchJobs, false);
  return { title, trees, batches: { batch, plain } };
}
