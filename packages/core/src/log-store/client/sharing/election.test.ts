import { Duplex } from 'node:stream';
import { VirtualClock } from '@holdfast/testing';
import { expect, it, vi } from 'vitest';
import { ValueWriter } from '../../protocol/socket/value-codec.js';
import { Election } from './election.js';

/** An election in a process whose release folder has been deleted. */
function withoutEngine(hello) {
  const clock = new VirtualClock();
  const lock = { isHeld: false, release: () => Object.assign(lock, { isHeld: false }) };
  const directory = {
    location: '/data/queue',
    tryLockOwnership: () => (lock.isHeld ? undefined : Object.assign(lock, { isHeld: true })),
    startEngine() {
      throw new Error('The file is missing.');
    },
    connect: vi.fn(),
  };
  const errors = [];
  new Election(directory, clock).run(hello, () => {}).catch(({ message }) => errors.push(message));
  return { clock, lock, directory, errors };
}

it('leaves a takeover to another process if it cannot start an engine', async () => {
  const { clock, lock, directory, errors } = withoutEngine({ resumes: {} });
  await clock.advance(1000);
  expect(lock.isHeld).toBe(false);
  lock.isHeld = true;
  await clock.advance(3000);
  expect(errors).toEqual([]);
  expect(directory.connect).toHaveBeenCalled();
});

it.for([
  ['when it opens the store', {}, 0],
  ['if no other process takes over', { resumes: {} }, 2100],
])('reports that it cannot start an engine %s', async ([, hello, afterMs]) => {
  const { clock, errors } = withoutEngine(hello);
  await clock.advance(afterMs);
  expect(errors).toEqual([expect.stringContaining('The file is missing.')]);
});

it.for(['hasLastingKeys', 'readsSessionTimes'])('rejects an owner whose greeting lacks %s', async (field) => {
  const greeting = { hasLastingKeys: true, readsSessionTimes: true, sharing: { owner: { pid: 42 } } };
  const writer = new ValueWriter();
  writer.writeFrame({ kind: 'opened', greeting: { ...greeting, [field]: undefined } });
  const socket = Object.assign(new Duplex({ read() {}, write() {} }), { ref() {} });
  socket.push(writer.take());
  const directory = { location: '/data/queue', tryLockOwnership: () => undefined, connect: () => ({ socket }) };
  const listener = vi.fn();
  await expect(new Election(directory, new VirtualClock()).run({}, listener)).rejects.toThrow(
    /process 42, runs a release of Holdfast that is too old.*Stop all processes/,
  );
  expect(listener).not.toHaveBeenCalled();
  expect(socket.destroyed).toBe(true);
});
