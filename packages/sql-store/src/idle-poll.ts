import { realTime } from '@holdfast/contract/internal';
import type { Session } from './connection/session.js';
import { nextTurn, withTimeout } from './connection/timeouts.js';
import type { EntryWatch } from './entries/entry-watch.js';
import type { SweepScheduler } from './maintenance/sweep-scheduler.js';
import type { SqlDatabase } from './statements.js';

/**
 * After a poll that fails or finds jobs, the checks run separately for this long. A failure is then reported by the
 * check that causes it, and a worker with jobs to claim does not poll first.
 */
const SEPARATE_MS = 10_000;
/** The other checks wait this long for the poll, and then send their own statements. */
const SHARE_MS = 100;

interface IdlePollParts {
  readonly database: Pick<SqlDatabase, 'pollIdle'>;
  readonly pollMs: number;
  readonly scheduler: SweepScheduler;
  readonly entryWatch: EntryWatch;
  readonly session: Session | undefined;
}

/**
 * Polls for the jobs of idle claims, and includes the other checks that would be due before the next poll. Each check
 * keeps its own timer, so none depends on this poll.
 */
export class IdlePoll {
  readonly #parts: IdlePollParts;
  #separateUntilMs = Number.NEGATIVE_INFINITY;

  constructor(parts: IdlePollParts) {
    this.#parts = parts;
  }

  /** @returns those of the queues that have ready jobs, or `undefined` if the claims must poll separately */
  async run(queues: readonly string[]): Promise<readonly string[] | undefined> {
    const { database, pollMs, scheduler, entryWatch, session } = this.#parts;
    if (!database.pollIdle || queues.length === 0 || realTime.monotonicMs() < this.#separateUntilMs) return undefined;
    this.#separateUntilMs = Number.POSITIVE_INFINITY;
    // The next poll comes slightly later than `pollMs`, because its timer starts when this one has ended.
    const untilNextMs = 1.1 * pollMs;
    const namespaces = entryWatch.dueWithin(untilNextMs);
    const readsDue = scheduler.checksWithin(untilNextMs);
    const reading = database
      .pollIdle(queues, namespaces, readsDue, session?.isFollower ?? false)
      .catch(() => undefined);
    // With equal intervals, the timer that is set first fires first. The checks therefore get the result a turn later.
    const shared = withTimeout(SHARE_MS, reading)
      .catch(() => undefined)
      .finally(nextTurn);
    if (scheduler.isDueWithin(untilNextMs)) scheduler.sweepWith(shared.then((row) => row?.due ?? undefined));
    if (namespaces.length > 0) entryWatch.checkWith(shared.then((row) => row?.commits));
    const row = await reading;
    this.#separateUntilMs = realTime.monotonicMs() + (row?.queues.length === 0 ? 0 : SEPARATE_MS);
    if (row && row.has_leader !== null) session?.leaderChecked(row.has_leader);
    return row?.queues;
  }
}
