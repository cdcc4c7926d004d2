import { CursorInvalidError, type HoldfastError, StoreClosedError, StoreFailedError } from '@holdfast/contract';
import type { EventsPage } from '@holdfast/contract/internal';
import { describe, expect, it } from 'vitest';
import type { EngineEvents } from '../engine/engine-calls.js';
import { type PullEvents, StoreEvents } from './store-events.js';

const EVENT = { kind: 'resumed', queue: 'mail', actor: 'olga', cursor: '000001.00000000001', atMs: 1 } as const;
const LOST = new StoreFailedError('rejected', 'The engine was lost.');

/** Replies to each poll with the next of the given results, and records the requests. */
function listenTo(results: (HoldfastError | EventsPage)[]) {
  const polled: EngineEvents[] = [];
  const events = new StoreEvents({}, undefined, (request, settled) => {
    polled.push(request);
    const result = results.shift() ?? new StoreClosedError();
    if ('events' in result) settled(undefined, result);
    else settled(result, undefined);
    return () => {};
  });
  return { polled, events };
}

async function all(events: StoreEvents): Promise<string[]> {
  const kinds: string[] = [];
  for await (const { kind } of events) kinds.push(kind);
  return kinds;
}

describe('store events', () => {
  it('are polled from the end of the previous page until the store closes', async () => {
    const { polled, events } = listenTo([
      { events: [], cursor: '000001.00000000000' },
      { events: [EVENT], cursor: EVENT.cursor },
    ]);
    expect(await all(events)).toEqual(['resumed']);
    expect(polled.map(({ after, waitMs }) => [after, waitMs])).toEqual([
      [undefined, 0],
      ['000001.00000000000', 30_000],
      [EVENT.cursor, 30_000],
    ]);
  });

  it('continue after the engine was lost, reporting a gap even without a cursor', async () => {
    const { polled, events } = listenTo([LOST, { events: [{ ...EVENT, kind: 'gap' }], cursor: EVENT.cursor }, LOST]);
    expect(await all(events)).toEqual(['gap']);
    expect(polled.map(({ after }) => after)).toEqual([undefined, '000000.00000000000', EVENT.cursor, EVENT.cursor]);
  });

  it('end with an error if the engine stays lost or rejects the poll', async () => {
    await expect(all(listenTo([LOST, LOST, LOST, LOST]).events)).rejects.toBe(LOST);
    const rejection = new CursorInvalidError();
    await expect(all(listenTo([rejection]).events)).rejects.toBe(rejection);
  });

  it('are delivered once and in order to concurrent next() calls', async () => {
    const { pulls, events } = heldListener();
    pulls[0]?.settled(undefined, { events: [], cursor: eventAt(0).cursor });
    const pending = [events.next(), events.next(), events.next()];
    await turn();
    expect(pulls).toHaveLength(2);
    pulls[1]?.settled(undefined, { events: [eventAt(1)], cursor: eventAt(1).cursor });
    await turn();
    expect(pulls.map(({ after }) => after)).toEqual([undefined, eventAt(0).cursor, eventAt(1).cursor]);
    pulls[2]?.settled(undefined, { events: [eventAt(2), eventAt(3)], cursor: eventAt(3).cursor });
    expect((await Promise.all(pending)).map(({ value }) => value)).toEqual([eventAt(1), eventAt(2), eventAt(3)]);
  });

  it('end all pending next() calls and cancel the poll on return()', async () => {
    const { pulls, events } = heldListener();
    pulls[0]?.settled(undefined, { events: [], cursor: eventAt(0).cursor });
    const pending = [events.next(), events.next()];
    await turn();
    expect(await events.return()).toEqual({ done: true, value: undefined });
    expect(await Promise.all(pending)).toEqual([
      { done: true, value: undefined },
      { done: true, value: undefined },
    ]);
    expect(pulls.filter(({ isGivenUp }) => !isGivenUp)).toEqual([pulls[0]]);
  });

  it('throw an error once and then end', async () => {
    const { events } = listenTo([new CursorInvalidError()]);
    const [first, second] = await Promise.allSettled([events.next(), events.next()]);
    expect(first.status).toBe('rejected');
    expect(second).toEqual({ status: 'fulfilled', value: { done: true, value: undefined } });
    expect(await events.next()).toEqual({ done: true, value: undefined });
  });
});

function eventAt(number: number) {
  return { ...EVENT, cursor: `000001.0000000000${number}` };
}

interface HeldPull {
  readonly after: string | undefined;
  readonly settled: Parameters<PullEvents>[1];
  isGivenUp: boolean;
}

/** A listener whose polls the test completes manually. */
function heldListener() {
  const pulls: HeldPull[] = [];
  const events = new StoreEvents({}, undefined, ({ after }, settled) => {
    const pull = { after, settled, isGivenUp: false };
    pulls.push(pull);
    return () => {
      pull.isGivenUp = true;
    };
  });
  return { pulls, events };
}

/** Waits until all pending microtasks have run. */
function turn(): Promise<void> {
  return new Promise((resolve) => setImmediate(resolve));
}
