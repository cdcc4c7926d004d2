import { randomUUID } from 'node:crypto';
import { hostname } from 'node:os';
import process from 'node:process';
import { systemClock } from '../../runtime/system-clock.js';
import { DeclaredSettings, type DeclaredSettingsOptions } from './declared-settings.js';

/**
 * Declares limits and retention for as long as this process runs, as `HoldfastModule` does.
 * @example
 * const settings = createDeclaredSettings({ store, logger: console });
 */
export function createDeclaredSettings(options: Pick<DeclaredSettingsOptions, 'store' | 'logger'>): DeclaredSettings {
  const identity = { id: randomUUID(), process: `process ${process.pid} on ${hostname()}` };
  return new DeclaredSettings({ ...options, ...identity, clock: systemClock });
}
