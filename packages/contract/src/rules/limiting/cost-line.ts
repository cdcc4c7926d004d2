/**
 * The claims that wait for the rates of one queue or group. A claim sees only jobs with its own names, so the cheap
 * jobs of another claim could take each unit as it becomes free, and keep a costly job waiting indefinitely.
 *
 * A claim whose costly job is turned down therefore takes a place, which reserves that cost against jobs of the same or
 * a worse priority. A claim that yields takes a place too, so that a backlog of costly jobs cannot starve it in turn.
 *
 * A place lasts without renewal until another claim yields to it. That claim asks again every `LINE_RENEWAL_MS`, and so
 * must the holder. If the holder's job or worker has gone, the place lapses after `LINE_PATIENCE_MS`.
 */
import type { Starts } from '../../limit-store.js';
import type { Rate } from '../../limits.js';
import { LINE_PATIENCE_MS, type LinePlace } from './limiter-line.js';

/** The next job of a claim. */
export interface CostRequest {
  /** Identifies the job names of the claim. Absent if it asks for all names. */
  readonly namesKey?: string | undefined;
  readonly job: number;
  readonly priority: number;
  readonly cost: number;
}

/** `seenAtMs` is in the future until a claim yields. */
export type CostPlace = CostRequest & Pick<LinePlace, 'seenAtMs'>;

/** One of the rates that the job must pass. */
export interface RateState {
  readonly rate: Rate;
  readonly starts: Starts;
}

/** Whether the job must leave the free part of the rates to the places before it. If so, it takes a place. */
export function yieldsToCostLine(
  line: CostPlace[],
  request: CostRequest,
  rates: readonly RateState[],
  nowMs: number,
): boolean {
  removePlaces(line, (place) => hasLapsed(place, nowMs));
  const own = line.findIndex(({ namesKey }) => namesKey === request.namesKey);
  const ahead = line.filter(({ job, priority }, index) => {
    if (index === own || job === request.job) return false;
    return priority === request.priority ? own === -1 || index < own : priority < request.priority;
  });
  const neededCost = ahead.reduce((sum, { cost }) => sum + cost, request.cost);
  if (ahead.length === 0 || rates.every((state) => neededCost <= freeCost(state, nowMs))) return false;
  for (const place of ahead) place.seenAtMs = Math.min(place.seenAtMs, nowMs);
  takePlace(line, request, rates, nowMs);
  return true;
}

/** Call when a limit has turned the job down. */
export function waitInCostLine(
  line: CostPlace[],
  request: CostRequest,
  rates: readonly RateState[],
  nowMs: number,
): void {
  const isCostly = request.cost > 1 && rates.some((state) => request.cost > freeCost(state, nowMs));
  if (isCostly || line.some(({ namesKey }) => namesKey === request.namesKey)) takePlace(line, request, rates, nowMs);
}

/**
 * Call when a claim starts `job`, or finds none.
 * @returns whether that may let another claim go
 */
export function leaveCostLine(line: CostPlace[], namesKey: string | undefined, job?: number): boolean {
  return removePlaces(line, (place) => place.namesKey === namesKey || place.job === job) && line.length > 0;
}

export function hasLapsed({ seenAtMs }: CostPlace, nowMs: number): boolean {
  return seenAtMs + LINE_PATIENCE_MS <= nowMs;
}

/** The place outlasts a window of the job before it, and then one of its own. */
function takePlace(line: CostPlace[], request: CostRequest, rates: readonly RateState[], nowMs: number): void {
  const own = line.findIndex(({ namesKey }) => namesKey === request.namesKey);
  const seenAtMs = nowMs + 2 * Math.max(0, ...rates.map(({ rate }) => rate.perMs));
  line[own === -1 ? line.length : own] = { ...request, seenAtMs };
}

function freeCost({ rate, starts }: RateState, nowMs: number): number {
  let free = rate.max;
  for (let index = 0; index < starts.length; index += 2)
    if (starts[index]! + rate.perMs > nowMs) free -= starts[index + 1]!;
  return free;
}

function removePlaces(line: CostPlace[], isRemoved: (place: CostPlace) => boolean): boolean {
  const { length } = line;
  line.splice(0, length, ...line.filter((place) => !isRemoved(place)));
  return line.length < length;
}
