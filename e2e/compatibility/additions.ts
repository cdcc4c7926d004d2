/** What the next release adds to the previous recording. Rewrite this file for each release. */

import type { Clock, JobStore } from '@holdfast/contract';
import type { ReleasedError } from './release.js';

/** Exported types whose members must stay, besides those that the previous api.json lists. */
export const NEW_MEMBER_LISTS: readonly string[] = [];

/** Sample constructor arguments for each new error class. */
export const NEW_ERRORS: readonly Pick<ReleasedError, 'name' | 'args'>[] = [];

/**
 * For each new key of the expected data, a function that stores something and returns the key's value. It is not called
 * if the previous recording has the key. Use only new queues, and leave no job that changes its state within a day.
 */
export const NEW_DATA: Readonly<Record<string, (store: JobStore, clock: Clock) => Promise<unknown>>> = {};
