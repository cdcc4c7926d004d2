import { CursorInvalidError, type JobId, type LeaseToken, StoreOpenError } from '@holdfast/contract';
import {
  formatId,
  formatToken,
  type IdMatch,
  type IdRange,
  idRanges,
  parseId,
  parseToken,
  storeTag,
} from '@holdfast/contract/internal';

const STORE_ID = /^[0-9a-f]{32}$/;

/** Matches no job number and no lease token. */
export const NO_MATCH = -1;

/** The problem to report when the only row of the `meta` table is missing. */
export const MISSING_STORE_ID =
  "the schema has the store's tables, but the store id is missing from the meta table. " +
  'Restore it from a backup, or drop the schema.';

/** Converts between job numbers and public job ids. */
export class JobIds {
  readonly #tag: string;

  /**
   * @param storeId 16 bytes in hexadecimal
   * @throws StoreOpenError if `storeId` is malformed
   */
  constructor(storeId: string, location: string) {
    if (!STORE_ID.test(storeId)) {
      const problem = `the schema has the invalid store id ${JSON.stringify(storeId)}, so no released version of Holdfast created it.`;
      throw new StoreOpenError(location, `${problem} Drop the schema, or use a different one.`);
    }
    this.#tag = storeTag(Buffer.from(storeId, 'hex'));
  }

  /** What precedes the digits of every id. */
  get prefix(): string {
    return this.id(0).slice(0, -1);
  }

  id(number: number): JobId {
    return formatId(this.#tag, number);
  }

  /** Returns `NO_MATCH` for an id that this store did not issue. */
  number(id: JobId): number {
    return parseId(this.#tag, id) ?? NO_MATCH;
  }

  /** The job numbers that `JobFilter.id` selects, highest range first. */
  ranges(id: string, match: IdMatch): IdRange[] {
    return idRanges(this.#tag, id, match);
  }

  /**
   * A cursor is the id of the last row on the previous page.
   * @throws CursorInvalidError
   */
  cursor(cursor: string): number {
    const number = this.number(cursor);
    if (number === NO_MATCH) throw new CursorInvalidError();
    return number;
  }
}

export function tokenText(token: number): LeaseToken {
  return formatToken(token);
}

export function tokenNumber(token: LeaseToken): number {
  const number = parseToken(token);
  return number === 0 ? NO_MATCH : number;
}
