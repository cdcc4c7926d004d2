import { describe, expect, it } from 'vitest';
import { nearestTurn, planTurns } from './turns.js';

describe('planTurns', () => {
  it('runs each queue once per round, next to a run of the reference', () => {
    for (const others of [['a'], ['a', 'b'], ['a', 'b', 'c'], ['a', 'b', 'c', 'd', 'e', 'f']]) {
      for (let round = 1; round <= 4; round++) {
        const turns = planTurns(['own', ...others], 'own', round);
        expect(turns.filter((name) => name !== 'own').sort()).toEqual(others);
        for (const name of others) {
          const turn = turns.indexOf(name);
          expect([turns[turn - 1], turns[turn + 1]], `${name} in ${turns}`).toContain('own');
        }
      }
    }
  });

  it('starts each round with a different queue', () => {
    expect(planTurns(['own', 'a', 'b'], 'own', 1)).toEqual(['own', 'b', 'a', 'own']);
    expect(planTurns(['own', 'a', 'b'], 'own', 2)).toEqual(['own', 'a', 'b', 'own']);
  });

  it('works without the reference, and with only the reference', () => {
    expect(planTurns(['a', 'b'], 'own', 1)).toEqual(['b', 'a']);
    expect(planTurns(['own'], 'own', 1)).toEqual(['own']);
  });

  it('pairs a run with the nearest reference run, preferring the earlier one', () => {
    const turns = [0, 3, 6].map((turn) => ({ turn, entrant: 'own' }));
    expect(nearestTurn(turns, 2)?.turn).toBe(3);
    expect(nearestTurn(turns, 1)?.turn).toBe(0);
    expect(nearestTurn([turns[0]!, { turn: 2, entrant: 'own' }], 1)?.turn).toBe(0);
    expect(nearestTurn([], 1)).toBeUndefined();
  });
});
