// Opens a shared store, and runs the store calls that its parent sends.
import { existsSync } from 'node:fs';
import { openLogStore } from '@holdfast/core';

const store = await openLogStore({ ...JSON.parse(process.argv[2]), shared: true });

function blockUntilExists(path) {
  while (!existsSync(path)) Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, 10);
}

process.on('message', async ({ number, method, args, blocksUntil }) => {
  try {
    process.send({ number, result: await store[method](...args) });
    if (blocksUntil !== undefined) blockUntilExists(blocksUntil);
  } catch (error) {
    process.send({ number, error: error.message });
  }
});
process.send({ number: 0 });
