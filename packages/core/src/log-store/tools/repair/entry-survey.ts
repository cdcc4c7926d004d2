import type { LogRecord } from '../../log/log-record.js';
import { DELETED, decodeEntryHead } from '../../state/records/entry-record.js';
import { RECORD } from '../../state/records/record-kinds.js';
import type { Gap } from '../salvage/salvaged-log.js';
import { decoding } from './damaged-record.js';

export interface EntryName {
  readonly namespace: string;
  readonly key: string;
}

export interface SurvivingEntries {
  /** The source locations of the records to copy: the last intact write of each entry, unless it is a deletion. */
  readonly locations: ReadonlySet<number>;
  /** The kept entries that a lost record may have changed or deleted. */
  readonly mayBeOutdated: readonly EntryName[];
}

interface LastWrite extends EntryName {
  readonly location: number;
  /** The number of gaps with lost records that had ended before the write. */
  readonly gapsBefore: number;
}

/** Part of the first pass of a repair. Each ENTRY holds a complete entry, so only the last intact one matters. */
export class EntrySurvey {
  readonly #lastWrites = new Map<string, LastWrite>();
  #gaps = 0;

  record(record: LogRecord): void {
    if (record.kind !== RECORD.entry) return;
    decoding(
      () => this.#read(record),
      () => {
        this.#gaps++;
      },
    );
  }

  /** A record that was salvaged from the gap counts as before it, because a later one may be among the lost. */
  gapEnds({ recordsLost }: Gap): void {
    if (recordsLost !== 0) this.#gaps++;
  }

  get hasGaps(): boolean {
    return this.#gaps > 0;
  }

  omit({ namespace, key }: EntryName): void {
    this.#lastWrites.delete(JSON.stringify([namespace, key]));
  }

  get surviving(): SurvivingEntries {
    const writes = [...this.#lastWrites.values()];
    const beforeGap = writes.filter(({ gapsBefore }) => gapsBefore < this.#gaps);
    return {
      locations: new Set(writes.map(({ location }) => location)),
      mayBeOutdated: beforeGap.map(({ namespace, key }) => ({ namespace, key })),
    };
  }

  #read(record: LogRecord): void {
    const { namespace, key, version } = decodeEntryHead(record);
    const name = JSON.stringify([namespace, key]);
    if (version === DELETED) this.omit({ namespace, key });
    else this.#lastWrites.set(name, { namespace, key, location: record.location, gapsBefore: this.#gaps });
  }
}
