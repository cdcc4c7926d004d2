import { expect, it } from 'vitest';
import type { Measured } from './measure.js';
import { capacityTable } from './table.js';

function measured(title: string, rates: number[]): Measured {
  const steps = rates.map((jobsPerSecond, index) => ({
    processes: index + 1,
    rounds: [{ jobsPerSecond, connections: 1, serverMicroseconds: 1, roundTripMs: 1 }],
    p50Ms: 1,
  }));
  return { title, version: '1.0', idleRoundTripMs: 1, steps };
}

const peer = measured('Peer', [2000, 1500]);
const ratiosIn = (table: string[]) => table.slice(2).map((row) => row.split('|')[4]!.trim());

it("divides Holdfast's rate by that of a peer with as many processes", () => {
  const table = capacityTable([peer, measured('Holdfast', [1000, 3000])], 'Holdfast');
  expect(ratiosIn(table)).toEqual(['**0.50**', '**2.0**', '–', '–']);
});

it('gives no ratio if Holdfast was not measured', () => {
  expect(ratiosIn(capacityTable([peer], 'Holdfast'))).toEqual(['–', '–']);
});
