// Enqueues a job and never closes the store. The process must still exit.
import { openLogStore } from '@holdfast/core';

const store = await openLogStore({ directory: process.argv[2] ?? '' });
const [job] = await store.enqueue([{ queue: 'mail', name: 'send', payload: '' }]);
console.log(job?.id);
