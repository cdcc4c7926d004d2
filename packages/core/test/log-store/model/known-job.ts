/** What a client knows about a job. */
export interface KnownJob {
  readonly payload: string;
  /** The enqueue was confirmed, directly or by a duplicate, so the job must never be lost. */
  stored: boolean;
  key?: string | undefined;
  /** `final` means seen as completed after an open, so the job can never run again. */
  ack: 'none' | 'confirmed' | 'final';
  /** Attempts that were claimed, and that a later open must count. */
  attempts: number;
  /** A cancel or removal that was confirmed, or seen after an open. It is permanent. */
  gone: 'cancelled' | 'removed' | undefined;
  /** Number of unconfirmed cancels and removals. The next open decides their outcome. */
  unconfirmed: number;
}

/** The state after an open decides unconfirmed actions for good. */
export function resolveUnconfirmed(known: KnownJob, state: string | undefined): void {
  if (known.unconfirmed > 0 && state === 'cancelled') known.gone = 'cancelled';
  if (known.unconfirmed > 0 && state === undefined) known.gone = 'removed';
  known.unconfirmed = 0;
}
