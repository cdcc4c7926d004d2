import { realTime } from '@holdfast/contract/internal';

const FAST_TURNS = 50;

/** Yields to the event loop. After many turns, it sleeps for a millisecond to wait for I/O without spinning. */
export function realTurn(turn = 0): Promise<void> {
  return new Promise((resolve) => {
    if (turn < FAST_TURNS) realTime.setImmediate(resolve);
    else realTime.setTimeout(resolve, 1);
  });
}
