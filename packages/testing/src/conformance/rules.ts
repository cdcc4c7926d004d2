import type { Bench } from './fixture.js';

/** The tests of one group, by title. */
export type Rules = Readonly<Record<string, (bench: Bench) => Promise<void>>>;
