// Opens a shared directory, prints a line and runs until it is killed.
//   node owner.mjs <directory>
import { openLogStore } from '@holdfast/core';

const store = await openLogStore({ directory: String(process.argv[2]), shared: true });
console.log('open');
// A subscription keeps the process alive.
await store
  .events?.({ kinds: ['dead'] })
  [Symbol.asyncIterator]()
  .next();
