import { setTimeout as pause } from 'node:timers/promises';
import type { Child } from './child-process.js';

const REPLY_MS_MAX = 150_000;

/** Sends a command to a child and waits for its JSON reply. Commands with different names may run concurrently. */
export async function sendCommand<Result>(child: Child, line: string): Promise<Result> {
  const from = child.lines.length;
  const begin = `{"order":"${line.split(' ')[0]}"`;
  child.send(line);
  for (let waitedMs = 0; waitedMs < REPLY_MS_MAX && !child.isGone; waitedMs += 5) {
    const result = child.lines.slice(from).find((each) => each.startsWith(begin));
    if (result !== undefined) return JSON.parse(result);
    await pause(5);
  }
  throw new Error(`No reply to "${line}". ${child.isGone ? (await child.ended).errors : ''}`);
}
