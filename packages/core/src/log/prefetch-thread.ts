import { closeSync, openSync, readSync } from 'node:fs';
import { workerData } from 'node:worker_threads';
import { type FilledSegments, fillPieces } from './piece-filler.js';
import { PieceRing, type RingMemory } from './piece-ring.js';

export interface PrefetchThreadData extends Omit<FilledSegments, 'open'> {
  readonly memory: RingMemory;
}

/** The entry of the thread that reads ahead while a log is opened. It imports little: until it runs, it is of no help. */
const { memory, ...segments }: PrefetchThreadData = workerData;

fillPieces(new PieceRing(memory), {
  ...segments,
  open(file) {
    const descriptor = openSync(file, 'r');
    return {
      read: (into, position) => readSync(descriptor, into, 0, into.length, position),
      close: () => closeSync(descriptor),
    };
  },
});
