import { randomInt } from 'node:crypto';
import process from 'node:process';

/** Vitest calls it before any test: all random tests of a run have one seed, and it is known also of a run that never ends. */
export function setup() {
  process.env.HOLDFAST_SEED ??= String(randomInt(2 ** 31));
  console.log(`HOLDFAST_SEED=${process.env.HOLDFAST_SEED} repeats the random tests of this run`);
}
