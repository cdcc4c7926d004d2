import { once } from 'node:events';
import { get, type IncomingMessage } from 'node:http';
import { createInterface } from 'node:readline';
import type { StreamUpdate } from '@holdfast/core';

const DATA = 'data: ';

/**
 * Reads a job's server-sent events over a connection of its own, and passes each value to `onValue`.
 * @throws Error unless the job completes and exactly `count` values arrive
 */
export async function readEvents(url: string, count: number, onValue?: (value: unknown) => void): Promise<void> {
  const [input] = (await once(get(url, { agent: false }), 'response')) as [IncomingMessage];
  let received = 0;
  let last: StreamUpdate | undefined;
  for await (const line of createInterface({ input })) {
    if (!line.startsWith(DATA)) continue;
    last = JSON.parse(line.slice(DATA.length)) as StreamUpdate;
    received += last.values.length;
    if (onValue !== undefined) last.values.forEach(onValue);
  }
  if (received !== count || last?.end !== 'completed')
    throw new Error(`${url} delivered ${received} of ${count} values, and its job is ${last?.end ?? 'unfinished'}.`);
}
