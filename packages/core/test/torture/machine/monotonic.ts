import process from 'node:process';

/** CLOCK_MONOTONIC, which is shared by all processes on the machine. */
export function monotonicMs(): number {
  const [seconds, nanoseconds] = process.hrtime();
  return seconds * 1000 + nanoseconds / 1e6;
}
