import { expect, it } from 'vitest';
import type { CallResult, CallsMessage } from '../protocol/messages.js';
import { openPortPair } from '../protocol/port-pair.js';
import { PortServer, type Reply } from './port-server.js';

type EchoCalls = { readonly echo: { args: string; result: string } };

const HEAVY = 16 * 1024;

/** Sends one message and returns the sequence of handled calls and turn ends, followed by the result messages. */
async function eventsOf(message: Omit<CallsMessage<EchoCalls>, 'kind'>): Promise<string[]> {
  const [near, far] = openPortPair();
  const seen: string[] = [];
  let due: (() => void)[] = [];
  const server = new PortServer<EchoCalls>(
    near,
    {
      echo: (text: string, reply: Reply<string>) => {
        seen.push(text);
        due.push(() => reply(undefined, text));
        return undefined;
      },
    },
    {
      turnEnded: () => {
        seen.push('turn ends');
        for (const result of due) result();
        due = [];
      },
      pong: () => seen.push('pong'),
      handlerCrashed: (error) => {
        throw error;
      },
    },
  );
  const replied: string[] = [];
  far.listen((arrived) => {
    const { results } = arrived as { readonly results: readonly CallResult[] };
    replied.push(`results ${results.map((each) => (each.error === undefined ? each.result : each.error)).join(', ')}`);
  });
  server.listen();
  far.post({ kind: 'calls', ...message });
  await new Promise((resolve) => setImmediate(resolve));
  return [...seen, ...replied];
}

function call(number: number, weight: number, args = `call ${number}`) {
  return { call: number, method: 'echo', args, weight } as const;
}

it('returns the results of small calls together at the end of one turn', async () => {
  expect(await eventsOf({ calls: [call(1, 10), call(2, 10)] })).toEqual([
    ...['call 1', 'call 2', 'turn ends'],
    'results call 1, call 2',
  ]);
});

it('ends a turn early once its calls are heavy enough', async () => {
  const calls = [call(1, HEAVY / 2), call(2, HEAVY / 2), call(3, 10), call(4, HEAVY), call(5, 10)];
  expect(await eventsOf({ calls })).toEqual([
    ...['call 1', 'call 2', 'turn ends', 'call 3', 'call 4', 'turn ends', 'call 5', 'turn ends'],
    ...['results call 1, call 2', 'results call 3, call 4', 'results call 5'],
  ]);
});

it('also ends a turn after a cancel or a pong', async () => {
  expect(await eventsOf({ calls: [call(1, HEAVY)], pong: 7 })).toEqual([
    ...['call 1', 'turn ends', 'pong', 'turn ends'],
    'results call 1',
  ]);
  expect(await eventsOf({ calls: [], cancels: [7] })).toEqual(['turn ends']);
});
