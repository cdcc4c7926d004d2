/** The invariants that the simulation checks. TESTING.md defines them. */
export const INVARIANTS = [
  'no loss',
  'no phantom',
  'durable before visible',
  'ack is final',
  'fencing',
  'token order',
  'ids',
  'attempts',
  'dead only at max',
  'repeats have a reason',
  'only power loss rolls back',
  'one job per key',
  'conservation',
  'order',
  'delay',
  'lease time',
  'committed prefix',
  'corruption detection',
  'compaction changes nothing',
  'bounded log size',
  'accurate errors',
  'poison',
  'liveness',
  'actions persist',
  'facts persist',
  'atomic commit',
  'entry versions',
] as const;

export type Invariant = (typeof INVARIANTS)[number];

export class InvariantViolation extends Error {
  readonly invariant: Invariant;

  constructor(invariant: Invariant, what: string) {
    super(`invariant "${invariant}" violated: ${what}`);
    this.name = 'InvariantViolation';
    this.invariant = invariant;
  }
}

/** Checks invariants and counts the checks of each. */
export class Checks {
  readonly counts = new Map<Invariant, number>();

  /** @throws InvariantViolation if `holds` is false */
  that(invariant: Invariant, holds: boolean, describeFailure: () => string): void {
    this.counts.set(invariant, (this.counts.get(invariant) ?? 0) + 1);
    if (!holds) throw new InvariantViolation(invariant, describeFailure());
  }
}
