export interface PauseRow {
  readonly paused_since_ms: number;
  readonly paused_until_ms: number | null;
  readonly paused_actor: string;
  readonly paused_reason: string | null;
}

/** The position of a queue's next claimable job. */
export interface QueueHeadRow {
  readonly queue_id: number;
  readonly priority: number;
  readonly rank_ms: number;
  readonly number: number;
}

export interface QueueRow
  extends PauseRow,
    Readonly<Record<'scheduled' | 'retrying' | 'ready' | 'leased' | 'completed' | 'dead' | 'cancelled', number>> {
  readonly id: number;
  readonly name: string;
  readonly suspended?: number;
  readonly evicted_dead: number | null;
  readonly evicted_dead_at_ms: number | null;
  readonly oldest_ready_at_ms: number | null;
  /** A bucket can appear several times; its value is the sum. */
  readonly throughput: readonly (readonly [step: number, enqueued: number, completed: number, failed: number])[] | null;
  readonly at_ms: number;
  readonly is_paused: boolean;
}
