// Serves the disk image in its first argument through a write cache until it is unmounted. Commands, one per line:
//   cut <pid> <flushes> <seed>  cuts the power during the nth non-empty flush, kills the process and replies in JSON
//   spare                       cancels a pending cut
import { existsSync } from 'node:fs';
import { createInterface } from 'node:readline';
import { SeededRandom } from '@holdfast/testing';
import { CachedImage } from './cached-image.mjs';
import { mountOver, serve } from './fuse-file.mjs';
import { monotonicMs } from './journal.mjs';

const path = process.argv[2] ?? '';
const image = new CachedImage(path);
const cut = { pid: 0, flushesLeft: Number.POSITIVE_INFINITY, seed: 0 };

function flush() {
  if (image.isDirty && --cut.flushesLeft === 0) {
    // Kill before the flush returns: a machine without power never sees a sync complete.
    if (existsSync(`/proc/${cut.pid}`)) process.kill(cut.pid, 'SIGKILL');
    const result = { atMs: monotonicMs(), loss: image.cutPower(new SeededRandom(cut.seed)) };
    process.stdout.write(`${JSON.stringify(result)}\n`);
  }
  image.flush();
}

createInterface({ input: process.stdin }).on('line', (line) => {
  const [, pid, flushesLeft = Number.POSITIVE_INFINITY, seed] = line.split(' ').map(Number);
  Object.assign(cut, { pid, flushesLeft, seed });
  if (line === 'spare') process.stdout.write('spared\n');
});
const device = mountOver(path);
process.stdout.write('mounted\n');
await serve(device, { size: image.size, read: image.read.bind(image), write: image.write.bind(image), flush });
image.flush();
process.exit();
