// Opens a shared store, and runs the store calls that its parent sends.
import { openLogStore } from '@holdfast/core';

const store = await openLogStore({ ...JSON.parse(process.argv[2]), shared: true });

process.on('message', async ({ number, method, args }) => {
  try {
    process.send({ number, result: await store[method](...args) });
  } catch (error) {
    process.send({ number, error: error.message });
  }
});
process.send({ number: 0 });
