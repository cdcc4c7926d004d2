// Opens the store, prints "open" and keeps running.
import { openLogStore } from '@holdfast/core';

await openLogStore({ directory: process.argv[2] ?? '' });
console.log('open');
setInterval(() => {}, 1_000_000);
