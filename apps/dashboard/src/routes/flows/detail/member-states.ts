import type { FlowResponse } from '@holdfast/contract';
import { type DisplayState, displayState } from '../../../components/data/state-badge.js';

export type ShownFlow = FlowResponse['flow'];
export type ShownMember = ShownFlow['members'][number];

/** The states that a job of a flow is shown in, with those that need attention first. */
export const MEMBER_STATES: readonly DisplayState[] = [
  'dead',
  'retrying',
  'leased',
  'ready',
  'scheduled',
  'suspended',
  'cancelled',
  'completed',
];

/** Counts the members in the order of `MEMBER_STATES`, and omits states that none is in. */
export function countByState(members: readonly ShownMember[]): ReadonlyMap<DisplayState, number> {
  const states = members.map(displayState);
  const counts = MEMBER_STATES.map((state) => [state, states.filter((one) => one === state).length] as const);
  return new Map(counts.filter(([, count]) => count > 0));
}

/** Whether a failure began at this job, as opposed to reaching it through a dependency. */
export function isRootFailure({ state, cause }: ShownMember): boolean {
  return state === 'dead' && cause === undefined;
}
