import { createInterface } from 'node:readline';
import { Readable } from 'node:stream';

/** Sends `input` to the test, and yields what the test writes in reply. See `handler-calls.ts`. */
export async function* callTest<Value>(input: unknown, signal?: AbortSignal): AsyncGenerator<Value> {
  const request = { method: 'POST', body: JSON.stringify(input), signal: signal ?? null };
  const response = await fetch(process.env.TEST_URL ?? '', request);
  for await (const line of createInterface(Readable.from(response.body ?? []))) {
    const { value, error } = JSON.parse(line);
    if (error !== undefined) throw new Error(error);
    yield value;
  }
}
