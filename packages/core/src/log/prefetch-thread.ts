import { closeSync, openSync, readSync } from 'node:fs';
import { parentPort, receiveMessageOnPort, workerData } from 'node:worker_threads';
import { type FilledSegments, fillPieces } from './prefetch/chunk-producer.js';
import { PieceRing, type RingMemory } from './prefetch/chunk-ring.js';
import { prefault } from './prefetch/prefault.js';

export interface PrefetchThreadData extends Omit<FilledSegments, 'open'> {
  readonly memory: RingMemory;
}

/** The entry of the thread that reads ahead while a log is opened. It imports little: until it runs, it is of no help. */
const { memory, ...segments }: PrefetchThreadData = workerData;

const ring = new PieceRing(memory);

/** Only with time to spare: where the disk is what an open waits for, the other thread has that time. */
function prefaultWhatWasSent(): void {
  while (ring.isWellFilled) {
    const sent = receiveMessageOnPort(parentPort!);
    if (sent === undefined) return;
    for (const view of sent.message) prefault(view);
  }
}

fillPieces(ring, {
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
