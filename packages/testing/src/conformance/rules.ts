import type { Fixture } from './fixture.js';

/** The tests of one group, by title. */
export type TestGroup = Readonly<Record<string, (bench: Fixture) => Promise<void>>>;
