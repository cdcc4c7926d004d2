import { describe, expect, it } from 'vitest';
import type { FigureName } from './figures.js';
import { type RunRecord, summariseWorkload } from './results.js';

const references = { log: 'own', postgres: 'own-postgres' };
const entrants = [
  { name: 'own' },
  { name: 'own-postgres', server: { kind: 'postgres' } },
  { name: 'other', server: { kind: 'postgres' } },
  { name: 'absent' },
] as const;
const workload = { name: 'some', title: 'some work', compared: ['jobsPerSecond'] as readonly FigureName[] };

function record(round: number, turn: number, entrant: string, jobsPerSecond: number, p99Ms: number): RunRecord {
  return { round, turn, entrant, workload: 'some', figures: { jobsPerSecond, p99Ms } };
}

describe('summariseWorkload', () => {
  const records = [
    record(1, 0, 'own', 100, 1),
    record(1, 1, 'own-postgres', 20, 4),
    record(1, 2, 'other', 10, 8),
    record(1, 3, 'own', 50, 2),
    // A slow round, which would distort a ratio of medians.
    record(2, 0, 'other', 1, 80),
    record(2, 1, 'own', 5, 20),
    { ...record(2, 2, 'other', 1, 1), workload: 'another' },
  ];
  const { entrants: results } = summariseWorkload(workload, entrants, records, references);

  it('reports the median and range of all runs', () => {
    expect(results.own?.runs).toBe(3);
    expect(results.own?.figures.jobsPerSecond).toEqual({ median: 50, min: 5, max: 100 });
    expect(results.other?.runs).toBe(2);
    expect(Object.keys(results)).not.toContain('absent');
  });

  it('computes ratios from adjacent runs in the same round', () => {
    expect(results.other?.timesLog.jobsPerSecond).toEqual({ median: 5, min: 5, max: 5 });
    expect(results.other?.timesLog.p99Ms).toEqual({ median: 4, min: 4, max: 4 });
    expect(results['own-postgres']?.timesLog.jobsPerSecond?.median).toBe(5);
    expect(results.own?.timesLog).toEqual({});
  });

  it('compares only PostgreSQL queues with the PostgreSQL store', () => {
    expect(results.other?.timesPostgres?.jobsPerSecond).toEqual({ median: 2, min: 2, max: 2 });
    expect(results['own-postgres']?.timesPostgres).toEqual({});
    expect(results.own).not.toHaveProperty('timesPostgres');
  });
});
