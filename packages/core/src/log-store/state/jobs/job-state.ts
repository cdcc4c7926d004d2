import { JOB_EVENTS, JOB_STATES, type JobEvent, type JobState, LIFECYCLE } from '@holdfast/contract';
import { invariant } from '../../../runtime/invariant.js';

/**
 * Job states as numbers that fit in a byte column: each is its index in JOB_STATES. `hidden` and `free` are internal. A
 * hidden job has been applied but is not durable yet, so it must not be visible. A free row holds no job.
 */
export const STATE = {
  scheduled: 0,
  ready: 1,
  leased: 2,
  completed: 3,
  dead: 4,
  cancelled: 5,
  hidden: 6,
  free: 7,
} as const;

export const EVENT = {
  due: 0,
  claim: 1,
  ack: 2,
  retry: 3,
  die: 4,
  release: 5,
  redrive: 6,
  cancel: 7,
  expire: 8,
  runNow: 9,
  reprioritise: 10,
  remove: 11,
  replace: 12,
  transfer: 13,
  reschedule: 14,
} as const;

export const STATES = JOB_STATES.length;

/** Row length of tables indexed by state: a power of two that includes STATE.hidden and STATE.free. */
export const STATE_STRIDE = 8;

const EVENT_STRIDE = 16;

const REJECTED = 255;

/** LIFECYCLE as a lookup table, indexed by state × 16 + event. A deleted job becomes `free`. */
const NEXT_STATE = compile();

/** Whether LIFECYCLE forbids the event in this state. */
export function rejectsEvent(state: number, event: number): boolean {
  return nextState(state, event) === REJECTED;
}

/** The event must be allowed in this state. */
export function nextState(state: number, event: number): number {
  return NEXT_STATE[state * EVENT_STRIDE + event]!;
}

export function stateName(state: number): JobState {
  const name = JOB_STATES[state];
  invariant(name !== undefined, `state ${state} has a name`);
  return name;
}

export function stateNumber(name: JobState): number {
  return STATE[name];
}

export function eventName(event: number): JobEvent {
  const name = JOB_EVENTS[event];
  invariant(name !== undefined, `event ${event} has a name`);
  return name;
}

function compile(): Uint8Array {
  const table = new Uint8Array(STATE_STRIDE * EVENT_STRIDE).fill(REJECTED);
  for (const state of JOB_STATES) {
    invariant(JOB_STATES[STATE[state]] === state, `state ${state} has its number`);
    for (const event of JOB_EVENTS) {
      invariant(JOB_EVENTS[EVENT[event]] === event, `event ${event} has its number`);
      const next = LIFECYCLE[state][event];
      if (next === 'refused') continue;
      table[STATE[state] * EVENT_STRIDE + EVENT[event]] = next === 'forgotten' ? STATE.free : STATE[next];
    }
  }
  return table;
}
