// Owns a log that other processes can join, and prints "ready". Closes it when standard input ends.
import { once } from 'node:events';
import { openLogStore } from '@holdfast/core';

const store = await openLogStore({ directory: process.argv[2], diskReserveBytes: 0, shared: true });
console.log('ready');
await once(process.stdin.resume(), 'end');
await store.close();
