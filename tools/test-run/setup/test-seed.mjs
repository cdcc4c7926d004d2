import { randomInt } from 'node:crypto';
import process from 'node:process';

export function chooseSeed() {
  process.env.HOLDFAST_SEED ||= String(randomInt(2 ** 31));
}

/** Vitest's global setup. Prints the seed first, so that even a run that hangs can be repeated. */
export function setup() {
  chooseSeed();
  console.log(`Set HOLDFAST_SEED=${process.env.HOLDFAST_SEED} to repeat the random tests of this run.`);
}
