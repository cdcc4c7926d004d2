import { readFileSync } from 'node:fs';
import process from 'node:process';

/**
 * Reads the PID recorded in a lock file. Returns `undefined` if it is unreadable or would be misleading.
 *
 * Each container has its own PID namespace, so the application often has the same PID in all of them. A record that has
 * this process's PID but predates this process therefore comes from another container.
 *
 * @param beganMs this process's wall-clock start time; omit it if the PID is only displayed
 */
export function readHolderPid(path: string, beganMs = Number.NEGATIVE_INFINITY): number | undefined {
  try {
    const note: unknown = JSON.parse(readFileSync(path, 'utf8'));
    if (typeof note !== 'object' || note === null || !('pid' in note)) return undefined;
    const isOfOtherContainer = note.pid === process.pid && 'sinceMs' in note && Number(note.sinceMs) < beganMs;
    return typeof note.pid === 'number' && !isOfOtherContainer ? note.pid : undefined;
  } catch {
    // The holder may be in the middle of writing the file.
    return undefined;
  }
}
