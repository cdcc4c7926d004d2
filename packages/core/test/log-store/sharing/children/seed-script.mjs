// Enqueues a job when its parent asks, and then ends without closing the store.
import { once } from 'node:events';
import { openLogStore } from '@holdfast/core';

const store = await openLogStore({ directory: process.argv[2], shared: true });
process.send('open');
await once(process, 'message');
await store.enqueue([{ queue: 'mail', name: 'send', payload: 'seeded' }]);
process.disconnect();
