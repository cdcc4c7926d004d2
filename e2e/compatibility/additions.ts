/** What the next release adds to the previous recording. Rewrite this file for each release. */

import type { Clock, JobStore } from '@holdfast/contract';

/**
 * For each new key of the expected data, a function that stores something and returns the key's value. It is not called
 * if the previous recording has the key. Use only new queues, and leave no job that changes its state within a day.
 */
export const NEW_DATA: Readonly<Record<string, (store: JobStore, clock: Clock) => Promise<unknown>>> = {};
