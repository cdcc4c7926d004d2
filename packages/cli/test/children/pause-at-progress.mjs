// Runs a command line, given after a text. When the progress line first shows that text, prints "paused" and blocks
// until standard input ends, so that a test can interrupt the command at an exact point.
import { readSync, writeSync } from 'node:fs';
import { Writable } from 'node:stream';
import { run } from '../../dist/run.js';
import { stopSignal } from '../../dist/stop-signal.js';

/** Node makes standard input non-blocking, so it has to be polled. */
function hasInputEnded() {
  try {
    return readSync(0, Buffer.alloc(1)) === 0;
  } catch (error) {
    if (error.code === 'EAGAIN') return false;
    throw error;
  }
}

const [text, ...words] = process.argv.slice(2);
const terminal = new Writable({
  write(chunk, _encoding, done) {
    // Only the progress line has no line break. Other output explains why a command ended early.
    if (chunk.includes('\n')) writeSync(2, chunk);
    if (String(chunk).includes(text)) {
      writeSync(1, 'paused\n');
      while (!hasInputEnded()) Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, 10);
    }
    done();
  },
});
let clockReads = 0;

process.exitCode = await run(words, {
  stdout: terminal,
  stderr: Object.assign(terminal, { isTTY: true }),
  env: {},
  now: Date.now,
  // Fast enough that no refresh of the progress line is skipped.
  monotonicMs: () => 1000 * clockReads++,
  stopped: stopSignal,
});
