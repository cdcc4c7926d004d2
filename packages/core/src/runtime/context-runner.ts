/** Calls user code in an async context of its choice. The composition roots inject `runInFreshContext`. */
export type ContextRunner = <Result>(work: () => Result) => Result;

export const runInCurrentContext: ContextRunner = (work) => work();
