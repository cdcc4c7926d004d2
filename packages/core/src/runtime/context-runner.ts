import type { Caller } from './current-caller.js';

/**
 * Calls user code in an async context of its choice. The composition roots inject `runUserCode`.
 * @param caller Receives the waits of that code.
 */
export type ContextRunner = <Result>(work: () => Result, caller?: Caller) => Result;

export const runInCurrentContext: ContextRunner = (work) => work();
