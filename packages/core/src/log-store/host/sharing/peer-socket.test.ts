import { EventEmitter } from 'node:events';
import { VirtualClock } from '@holdfast/testing';
import { expect, it, vi } from 'vitest';
import { PeerSocket } from './peer-socket.js';

it('keeps a process that reads nothing connected for as long as it holds leases', async () => {
  const clock = new VirtualClock();
  const congested = { writable: true, writableLength: 2_000_000, write() {}, pause() {}, destroy() {} };
  const onClose = vi.fn();
  const socket = new PeerSocket(Object.assign(new EventEmitter(), congested), clock, onClose);
  socket.holdsLeases = () => true;
  socket.write({ kind: 'ping', ping: 1 });
  socket.flush();
  await clock.advance(300_000);
  expect(onClose).not.toHaveBeenCalled();
  socket.holdsLeases = () => false;
  await clock.advance(30_000);
  expect(onClose).toHaveBeenCalledOnce();
});
