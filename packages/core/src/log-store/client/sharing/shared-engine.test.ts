import { StoreLockedError } from '@holdfast/contract';
import { VirtualClock } from '@holdfast/testing';
import { expect, it } from 'vitest';
import { toErrorData } from '../../protocol/error-data.js';
import type { HostMessage } from '../../protocol/messages.js';
import { openPortPair } from '../../protocol/port-pair.js';
import { SharedEngine } from './shared-engine.js';

const OWNER = { pid: 1, host: 'test' };

/** Wins the election with an engine that sends one message, and records what happens next. */
async function stepsAfter(first: HostMessage): Promise<string[]> {
  const steps: string[] = [];
  const engine = new SharedEngine({
    directory: {
      location: '/data',
      tryLockOwnership: () => ({ release: () => steps.push('ownership released') }),
      startEngine() {
        const [port, far] = openPortPair();
        far.post(first);
        const gone = first.kind === 'opened' ? new Promise<string>(() => {}) : Promise.resolve('exited');
        return { port, gone, kill: () => {}, hold: () => {} };
      },
      connect: () => undefined,
      isShared: () => true,
    },
    hello: { versions: [1], session: 's', process: OWNER, isTool: false, sinceMs: 0 },
    clock: new VirtualClock(),
    openTimeoutMs: 1000,
    endSession: () => steps.push('session ended'),
    onUnshared: (reason) => steps.push(`warned of ${reason}`),
  });
  engine.listen((message) => steps.push((message as HostMessage).kind));
  await new Promise((resolve) => setImmediate(resolve));
  return steps;
}

it('continues as an exclusive store, with a warning, if the file system cannot hold a socket', async () => {
  const sharing = { version: 1, owner: OWNER, takeovers: [], results: [], listenError: 'EOPNOTSUPP' };
  expect(await stepsAfter({ kind: 'opened', greeting: { storeTag: 'abcde', sharing } })).toEqual([
    'ownership released',
    'session ended',
    'warned of EOPNOTSUPP',
    'opened',
  ]);
});

it('gives up its locks if the log cannot be opened', async () => {
  const error = toErrorData(new StoreLockedError('/data', 7));
  expect(await stepsAfter({ kind: 'rejected', error })).toEqual(['ownership released', 'rejected', 'session ended']);
});
