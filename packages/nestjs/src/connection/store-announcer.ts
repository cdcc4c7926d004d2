import { type StorageReport } from '@holdfast/contract';
import { type OnApplicationBootstrap } from '@nestjs/common';
import { type Connection } from './connection.js';
import { logHealth } from './health-log.js';

/** Says in the application's log, at boot, where the jobs are and what the last end of the application left; then how the store is. */
export class StoreAnnouncer implements OnApplicationBootstrap {
  readonly #connection: Connection;

  private constructor(connection: Connection) {
    this.#connection = connection;
  }

  static of(this: void, connection: Connection): StoreAnnouncer {
    return new StoreAnnouncer(connection);
  }

  async onApplicationBootstrap(): Promise<void> {
    const { store, logger } = this.#connection;
    try {
      logger.log(describeOpening(await store.storage()));
    } catch (error) {
      // The report is read only for this log line, so it must not fail the boot.
      logger.warn(`The store is open, but its storage report could not be read: ${String(error)}`);
    }
    logHealth(store, logger);
  }
}

/** In one line: the place, and what was found there. */
export function describeOpening({ location, recovery }: StorageReport): string {
  const { kind, recordsReplayed, tookMs } = recovery;
  if (kind === 'new') return `Jobs are kept in ${location}, which is new.`;
  // A database is not read to be opened.
  if (recordsReplayed === 0 && kind === 'clean') return `Jobs are kept in ${location}.`;
  const read = `${recordsReplayed} records read in ${Math.round(tookMs)} ms`;
  if (kind === 'read') return `Jobs in ${location} are shown as they are: ${read}.`;
  if (kind === 'clean') return `Jobs are kept in ${location}: ${read}.`;
  return [`Jobs are kept in ${location}, whose last owner was cut off: ${read}.`, ...describeRecovery(recovery)].join(
    ' ',
  );
}

function describeRecovery({ leasesEnded, tornTail, ambiguousTail }: StorageReport['recovery']): string[] {
  const { retried, dead } = leasesEnded;
  const sentences: string[] = [];
  if (retried + dead > 0) sentences.push(`Of the jobs it was at, ${retried} will be tried again and ${dead} are dead.`);
  if (tornTail) sentences.push(`${tornTail.bytes} bytes of an unfinished commit were moved to ${tornTail.keptAs}.`);
  if (ambiguousTail) sentences.push('Nobody was told that it was stored, unless the disk damaged it afterwards.');
  return sentences;
}
