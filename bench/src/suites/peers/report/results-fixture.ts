import type { ComparisonResults, EntrantResult } from '../results.js';

const exactly = (value: number) => ({ median: value, min: value, max: value });

/** A fixture for tests. */
export function resultsFixture(jobsPerSecond: number): ComparisonResults {
  const own: EntrantResult = {
    runs: 3,
    figures: { jobsPerSecond: { median: 12_345, min: 11_000, max: 13_000 }, cpuMicroseconds: exactly(4.25) },
    timesLog: {},
  };
  const other: EntrantResult = {
    runs: 3,
    figures: { jobsPerSecond: exactly(jobsPerSecond) },
    timesLog: { jobsPerSecond: { median: 12_345 / jobsPerSecond, min: 9.5, max: 130.4 } },
  };
  return {
    command: 'npm run bench -- peers',
    at: '2026-01-31T12:00:00.000Z',
    commit: 'abc1234',
    machine: { cpu: 'Some CPU', cores: 2, memoryGiB: 24, kernel: '6.1' },
    node: 'v20.20.2',
    scale: 1,
    rounds: 5,
    roundsWanted: 5,
    entrants: [
      { name: 'holdfast-log', title: 'Holdfast', version: 'holdfast 1.0', afterPowerCut: 'every job', settings: [] },
      { name: 'other', title: 'Other', afterPowerCut: 'nothing', settings: [] },
    ],
    missing: [{ title: 'BullMQ', reason: 'redis-server was not found.' }],
    problems: [{ entrant: 'Other', workload: 'drain', round: 2, message: 'Order 7 was handled 2 times, not 1.' }],
    workloads: [
      { name: 'enqueue', title: 'enqueue', compared: ['jobsPerSecond'], entrants: { 'holdfast-log': own, other } },
    ],
  };
}
