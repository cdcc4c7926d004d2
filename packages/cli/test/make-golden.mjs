// Generates a golden log for the `dump` tests: `node packages/cli/test/make-golden.mjs jobs-v1`. Run it once per format
// version, with that version built, and never regenerate the result. The clock and random source are fixed.
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { NodeFileSystem, openInThreadStore } from '@holdfast/core/internal/log';

const directory = join(import.meta.dirname, 'golden', process.argv[2] ?? '');
if (process.argv[2] === undefined || existsSync(directory))
  throw new Error('Give the name of a directory that does not exist yet.');

let state = 7;
let elapsedMs = 0;
const clock = {
  now: () => 1_790_000_000_000 + elapsedMs,
  monotonicMs: () => elapsedMs,
  // Timers never fire, so leases do not expire and only explicit calls write.
  setTimer: () => ({ brand: /** @type {const} */ ('timer') }),
  clearTimer: () => {},
};
const random = {
  fraction: () => 0.5,
  bytes: (/** @type {number} */ count) =>
    Uint8Array.from({ length: count }, () => {
      state = (state * 75 + 74) % 65537;
      return state & 255;
    }),
};
const open = () =>
  openInThreadStore({ directory, fileSystem: new NodeFileSystem(), clock, random, segmentBytes: 2000 });

const first = await open();
await first.enqueue([
  { queue: 'mail', name: 'send', payload: '{"to":"a"}' },
  { queue: 'mail', name: 'send', payload: 'escapes: \u0007 \u001b[31m \u2028 \u202e \u{1f600}', priority: 3 },
  { queue: 'files', name: 'pack', payload: new Uint8Array([0, 255, 128]), delayMs: 60_000, maxAttempts: 2 },
]);
for (let round = 0; round < 8; round++) {
  elapsedMs += 1000;
  await first.enqueue([
    { queue: 'mail', name: 'send', payload: JSON.stringify({ round, text: 'x'.repeat(round * 40) }) },
  ]);
}
elapsedMs += 1000;
const leased = await first.claim({ queues: ['mail'], limit: 6, leaseMs: 30_000, worker: 'worker-1' });
const [sent, silent, retried, dead, released] = leased.map(({ id, token }) => ({ id, token }));
if (!sent || !silent || !retried || !dead || !released) throw new Error('Expected at least five leased jobs.');
await first.ack([{ ...sent, result: '{"sent":true}' }, silent]);
const error = { class: 'TypeError', message: 'no address\u202e', stack: 'TypeError: no address\n    at send' };
await first.fail([
  // biome-ignore lint/suspicious/noThenProperty: a field of the store contract, never awaited
  { ...retried, error, then: 'backoff' },
  // biome-ignore lint/suspicious/noThenProperty: a field of the store contract, never awaited
  { ...dead, error, then: 'dead' },
]);
await first.release([released]);
await first.redrive({ ids: [dead.id] }, { actor: 'olga', reason: 'the address is mended' });
await first.close();

elapsedMs += 1000;
const second = await open();
await second.enqueue([{ queue: 'mail', name: 'send', payload: 'last' }]);
// Exit without closing the store.
process.exit(0);
