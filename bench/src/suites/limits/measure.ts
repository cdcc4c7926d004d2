import { join } from 'node:path';
import { stepRunner } from '../../runner/steps.js';
import { progress } from '../../runner/suite.js';
import type { Subject } from '../store-subjects.js';
import type { ClaimTimes, RateFigures } from './compared-steps.js';
import type { Plan } from './plan.js';
import type { Location, Steps } from './steps.js';
import type { GroupLimit } from './store-steps.js';

/** The figures of each round. Those that do not apply to the subject are absent. */
export interface Measured {
  readonly title: string;
  readonly mostAtOnce: readonly number[];
  readonly rate?: readonly RateFigures[];
  readonly claims?: readonly ClaimTimes[];
  readonly groups?: Readonly<Record<GroupLimit, GroupFigures>>;
}

interface GroupFigures {
  /** The drain rate divided by that of plain jobs. */
  readonly drain: readonly number[];
  /** The memory per group. */
  readonly bytes: readonly number[];
}

const runStep = stepRunner<Steps>(new URL('./run-step.js', import.meta.url));

export function measure({ title, location }: Subject<Location>, plan: Plan): Measured {
  progress(title);
  const mostAtOnce = runStep('mostAtOnce', location, plan);
  if (location.kind === 'bullmq') return { title, mostAtOnce, rate: runStep('rateLimit', location, plan) };
  const claims = runStep('blockedClaims', location, plan);
  if (location.kind === 'pg-boss') return { title, mostAtOnce, claims };
  const rate = runStep('rateLimit', location, plan);
  const ofStore = { title, mostAtOnce, claims, rate };
  if (location.kind !== 'log') return ofStore;
  const groups = {
    concurrency: measureGroups(location, plan, 'concurrency'),
    rate: measureGroups(location, plan, 'rate'),
  };
  return { ...ofStore, groups };
}

function measureGroups(location: Extract<Location, { kind: 'log' }>, plan: Plan, limit: GroupLimit): GroupFigures {
  const { rounds, storedGroups } = plan;
  const drain = runStep('groupDrain', location, plan, limit);
  const [grouped, plain] = [join(location.directory, `${limit}-grouped`), join(location.directory, `${limit}-plain`)];
  runStep('fillLog', grouped, storedGroups, limit, true);
  runStep('fillLog', plain, storedGroups, limit, false);
  const addedBytes = () => runStep('residentBytesWith', grouped, limit) - runStep('residentBytesWith', plain, limit);
  return { drain, bytes: Array.from({ length: rounds }, () => addedBytes() / storedGroups) };
}
