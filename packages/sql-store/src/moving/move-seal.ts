/**
 * How an SQL store records and enforces the seal that `holdfast move` leaves in its source. See "Sealed stores" in
 * ../README.md.
 */
import { HoldfastError } from '@holdfast/contract';
import type { MoveSeal } from '@holdfast/contract/moving';

/** The seal is the row of the `migration` table with this version, which makes earlier releases reject the schema. */
export const SEAL_VERSION = 1_000_000;

/** Part of the database's error for a write to a sealed store. It must fit in the name of a MySQL constraint. */
export const SEALED_WORDS = 'sealed by a move, see holdfast unseal';

export interface SealRow {
  readonly target: string;
  readonly at_ms: number;
}

export function sealOf([row]: readonly SealRow[]): MoveSeal | undefined {
  return row && { target: row.target, atMs: row.at_ms };
}

/** An application's library may wrap the error of its driver, and not every library passes on its code. */
export function isSealViolation(error: unknown): boolean {
  if (!(error instanceof Error) || error instanceof HoldfastError) return false;
  return error.message.includes(SEALED_WORDS) || isSealViolation(error.cause);
}
