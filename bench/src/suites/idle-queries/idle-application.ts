import process from 'node:process';
import { Queue, startWorker } from '@holdfast/core';
import { type Database, database } from '../../runner/databases.js';
import { StatementCount, type Statements } from './count-statements.js';

/*
 * An application process with a store and an idle worker. It replies to each `count` message with the statements sent
 * since the previous one.
 */

export type Command = 'count' | 'close';
export type Reply = Statements;

const [, , kind, connectionString, schema] = process.argv;
if (connectionString === undefined || schema === undefined || process.send === undefined)
  throw new Error(
    'This script is started by the idle-queries suite, with a database kind, a URL and a schema as its arguments.',
  );
const statements = new StatementCount();
statements.begin();
const store = await database(kind as Database['kind'], connectionString).open(schema);
const queue = new Queue<Record<'noop', null>>('idle', { store });
let done = () => {};
const isDone = new Promise<void>((resolve) => {
  done = resolve;
});
const worker = startWorker({ store, queue: 'idle', concurrency: 1, handler: async () => done() });
await queue.enqueue('noop', null);
// Another process may have claimed the job.
await Promise.race([isDone, new Promise((resolve) => setTimeout(resolve, 1000))]);
process.on('message', (order: Command) => {
  if (order === 'count') process.send?.(statements.take());
  else void close();
});
process.send({});

async function close(): Promise<void> {
  await worker.close();
  await store.close();
  process.send?.({});
  process.disconnect();
}
