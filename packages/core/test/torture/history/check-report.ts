/** The invariants, named as in TESTING.md. */
export type Invariant =
  | 'no loss'
  | 'no phantom'
  | 'durable before visible'
  | 'ack is final'
  | 'fencing'
  | 'token order'
  | 'ids'
  | 'attempts'
  | 'dead only at max'
  | 'actions persist'
  | 'facts persist'
  | 'conservation'
  | 'delay'
  | 'lease time'
  | 'atomic commits'
  | 'accurate errors'
  | 'poison'
  | 'liveness';

export interface Violation {
  readonly invariant: Invariant;
  readonly problem: string;
  /** The line in the history, starting at 1. */
  readonly line: number;
}

/** Why a job was delivered again. */
export type RedeliveryCause = 'restart' | 'leaseExpired' | 'failed' | 'released' | 'redriven';

export class CheckReport {
  readonly violations: Violation[] = [];
  readonly redeliveries: Record<RedeliveryCause, number> = {
    restart: 0,
    leaseExpired: 0,
    failed: 0,
    released: 0,
    redriven: 0,
  };
  opens = 0;
  uncleanOpens = 0;
  tornTails = 0;
  segmentsRetired = 0;
  bytesMost = 0;
  /** Jobs whose enqueue was confirmed. */
  enqueued = 0;
  /** Jobs that were stored although their enqueue had no result or an unknown outcome. */
  unknownFound = 0;
  unknownAbsent = 0;
  rejected = 0;
  deliveries = 0;
  acked = 0;
  /** Confirmed acks that a power or disk failure rolled back, and the age of the oldest. */
  acksRolledBack = 0;
  oldestRolledBackMs = 0;
  longestSyncMs = 0;
  staleRejected = 0;
  dead = 0;
  redriven = 0;
  cancelled = 0;
  removed = 0;
  /** The longest delay between a job becoming due and its delivery to a waiting consumer. */
  latestStartMs = 0;

  violated(invariant: Invariant, line: number, problem: string): void {
    this.violations.push({ invariant, problem, line });
  }

  get lost(): number {
    return this.violations.filter(({ invariant }) => invariant === 'no loss').length;
  }
}
