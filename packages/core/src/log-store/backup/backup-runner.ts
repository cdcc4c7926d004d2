import { pause } from '../../runtime/delays.js';
import { idleFor, PassLoop, type PassResult } from '../../runtime/pass-loop.js';
import { codeOf } from '../log/disk/system-error.js';
import type { BackupParts } from './backup-parts.js';
import { checkAtBoot, mustReachBackup } from './boot.js';
import { Copier, hasElapsed } from './copier.js';
import type { BackupStatus } from './local-state.js';
import { LIFECYCLE_REMEDY, prune } from './pruning.js';
import { hasLog } from './restore.js';
import { UnreachableError } from './targets/target.js';

/** How long an unreachable backup delays the opening of an existing log. */
const BOOT_MS_MAX = 5000;
const LOCK_POLL_MS = 20;
const PRUNINGS_PER_PERIOD = 12;
/** Pruning also replaces unreadable extents, without which nothing can be restored. */
const HEARTBEATS_PER_PRUNING_MAX = 20;
const PRUNING_FAILURES_MIN = 3;
const PROBLEM_LENGTH_MAX = 1000;

/** The work of one process's backup thread. The processes of a log take turns, whichever of them owns it. */
export class BackupRunner {
  readonly #parts: BackupParts;
  readonly #copier: Copier;
  readonly #rounds: PassLoop;
  #isNewStore = false;
  #isReplaced = false;
  #isPruning = false;
  #pruningFailures = 0;
  #reportedAsLost = new Set<string>();

  constructor(parts: BackupParts) {
    this.#parts = parts;
    this.#copier = new Copier(parts);
    this.#rounds = new PassLoop({ task: 'backup', run: () => this.#runPass() }, { store: this, clock: parts.clock });
  }

  /** Called before the log is opened. */
  async boot(): Promise<void> {
    const { settings, archive, local, machine, fileSystem, clock, warn } = this.#parts;
    fileSystem.createDirectory(local.folder);
    const isChecked = local.status.beatAtMs !== undefined && machine.isShared(settings.directory);
    if (isChecked) return;
    const mustReach = mustReachBackup(this.#parts);
    try {
      await new Promise<void>((resolve, reject) => {
        const late = new UnreachableError(archive.name, `it did not respond within ${BOOT_MS_MAX} ms.`, false);
        const timer = mustReach ? undefined : clock.setTimer(BOOT_MS_MAX, () => reject(late));
        this.#locked(() => checkAtBoot(this.#parts, () => timer && clock.clearTimer(timer))).then(resolve, reject);
      });
      this.#isNewStore = !hasLog(fileSystem, settings.directory);
    } catch (error) {
      const isMisconfigured =
        error instanceof UnreachableError && error.isPermanent && local.status.beatAtMs === undefined;
      if (mustReach || isMisconfigured || codeOf(error) === 'BACKUP_CONFLICT') throw error;
      warn('BACKUP_UNREACHABLE', `${problemOf(error)} The store opens anyway, and the backup is retried.`);
    }
  }

  /** Called once the log is open. A new store opens only if its first round succeeds, which reveals wrong settings. */
  async start(): Promise<void> {
    if (this.#isNewStore) await this.#locked(() => this.#runRound(false));
    void this.#rounds.start();
  }

  /** Called once the log is closed. */
  close(): Promise<void> {
    return this.#rounds.close(() => this.#locked(() => this.#runRound(true)));
  }

  /** Never rejects. A failure is written to the status file, from which every process's main thread reports it. */
  async #runPass(): Promise<PassResult> {
    const { settings, local, clock } = this.#parts;
    try {
      await this.#locked(async () => {
        if (this.#rounds.isStopped || !hasElapsed(clock, settings.intervalMs, local.status.checkedAtMs)) return;
        this.#pruneIfDue();
        await this.#runRound(false);
      });
      // Even an overdue round waits for a timer, so that the thread can receive the call to close.
      return idleFor(Math.max(1, settings.intervalMs - Math.abs(clock.now() - (local.status.checkedAtMs ?? 0))));
    } catch {
      return idleFor(settings.intervalMs);
    }
  }

  async #runRound(isLast: boolean): Promise<void> {
    const { local, clock } = this.#parts;
    local.update({ checkedAtMs: clock.now() });
    try {
      await this.#copier.runRound(isLast);
      local.update({ problem: undefined });
    } catch (error) {
      local.update({ problem: problemOf(error) });
      // This is urgent, so warn even if the backup is already reported as failing.
      if (codeOf(error) === 'BACKUP_CONFLICT' && !this.#isReplaced) {
        this.#isReplaced = true;
        this.#parts.warn(
          'BACKUP_CONFLICT',
          `Another machine may be running the same jobs. If so, stop one of them. ${problemOf(error)}`,
        );
      }
      throw error;
    }
  }

  /** Pruning runs concurrently with the rounds: it can take long, and must work while a full target fails them. */
  #pruneIfDue(): void {
    const { settings, local, clock } = this.#parts;
    const { prunedAtMs, pruningProblem } = local.status;
    const periodMs = Math.min(settings.keepMs / PRUNINGS_PER_PERIOD, settings.heartbeatMs * HEARTBEATS_PER_PRUNING_MAX);
    const isRetry = this.#pruningFailures > 0 || pruningProblem !== undefined;
    if (
      this.#isPruning ||
      !hasElapsed(clock, isRetry ? Math.min(periodMs, settings.heartbeatMs) : periodMs, prunedAtMs)
    )
      return;
    local.update({ prunedAtMs: clock.now() });
    this.#isPruning = true;
    void this.#prune()
      .then((status) => this.#locked(async () => local.update(status)))
      .catch(() => {})
      .finally(() => {
        this.#isPruning = false;
      });
  }

  async #prune(): Promise<BackupStatus> {
    try {
      const { lost, ...status } = await prune(this.#parts);
      this.#pruningFailures = 0;
      return { ...status, ...this.#reportLoss(lost), pruningProblem: undefined };
    } catch (error) {
      return ++this.#pruningFailures < PRUNING_FAILURES_MIN ? {} : { pruningProblem: problemOf(error) };
    }
  }

  /** Lost objects stay lost for days. They are reported only until the next pruning, so that they hide no outage. */
  #reportLoss(lost: readonly string[]): BackupStatus {
    const unreported = lost.filter((name) => !this.#reportedAsLost.has(name));
    this.#reportedAsLost = new Set(lost);
    if (unreported.length === 0) return { newLoss: undefined };
    const effect = 'Some earlier times may be lost: holdfast restore --list shows those that remain.';
    const newLoss = `${this.#parts.archive.describeUnreadable(unreported)} ${effect} ${LIFECYCLE_REMEDY}`;
    return { newLoss: newLoss.slice(0, PROBLEM_LENGTH_MAX), needsPoint: true };
  }

  async #locked(work: () => Promise<void>): Promise<void> {
    const { local, machine, clock } = this.#parts;
    for (;;) {
      const unlock = machine.tryLock(local.lockPath);
      if (unlock !== undefined) return work().finally(unlock);
      await pause(clock, LOCK_POLL_MS);
    }
  }
}

function problemOf(error: unknown): string {
  return (error as Error).message.slice(0, PROBLEM_LENGTH_MAX);
}
