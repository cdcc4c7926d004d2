/** A bug in Holdfast, never a mistake of the caller. Invariants are checked in production too. */
export class InvariantError extends Error {
  override readonly name = 'InvariantError';
}

export function invariant(condition: unknown, broken: string): asserts condition {
  if (!condition)
    throw new InvariantError(`Internal invariant violated: ${broken}. This is a bug in Holdfast; please report it.`);
}
