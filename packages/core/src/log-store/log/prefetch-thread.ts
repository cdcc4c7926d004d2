import { closeSync, openSync, readSync } from 'node:fs';
import { type MessagePort, receiveMessageOnPort, workerData } from 'node:worker_threads';
import { type PrefetchSource, produceBlocks } from './prefetch/block-producer.js';
import { BlockRing, type RingMemory } from './prefetch/block-ring.js';
import { prefault } from './prefetch/prefault.js';

export interface PrefetchThreadData extends Omit<PrefetchSource, 'open'> {
  readonly memory: RingMemory;
  readonly port: MessagePort;
}

/** Entry point of the thread that reads ahead during replay. It has few imports so that it starts quickly. */
const { memory, port, ...segments }: PrefetchThreadData = workerData;

const ring = new BlockRing(memory);

/**
 * Prefaults only while this thread is ahead. When the disk is the bottleneck, the replay thread has time to take the
 * page faults itself.
 */
function prefaultWhatWasSent(): void {
  while (ring.isOverHalfFull) {
    const sent = receiveMessageOnPort(port);
    if (sent === undefined) return;
    for (const view of sent.message) prefault(view);
  }
}

produceBlocks(ring, {
  ...segments,
  open(file) {
    const descriptor = openSync(file, 'r');
    return {
      read(into, position) {
        prefaultWhatWasSent();
        return readSync(descriptor, into, 0, into.length, position);
      },
      close: () => closeSync(descriptor),
    };
  },
});
