import { isDeepStrictEqual } from 'node:util';
import { endsWithin } from '../../runtime/delays.js';
import { HEAD, type Latest } from './archive.js';
import { BACKUP_FORMAT, type BackupHead, type LogPosition } from './backup-head.js';
import type { BackupParts } from './backup-parts.js';
import type { LocalState } from './local-state.js';
import { UnreachableError } from './targets/target.js';

export const CONFLICT_REMEDY =
  'To continue from the backup, move this directory away and run holdfast restore, with --at for an earlier time. ' +
  'To keep this directory, set backup.to to a new location.';

/** Replaces a head that this directory has written or was restored from, and no other. Needs the local lock. */
export class HeadWriter {
  head: BackupHead;
  /** False if the target has no head yet, or has lost it. */
  exists: boolean;
  readonly #parts: BackupParts;
  #version: string | null;

  /** @throws BackupError if a log at this position must not replace the head */
  constructor(parts: BackupParts, { head, source, version }: Latest, position: LogPosition) {
    const { settings, archive, local } = parts;
    this.exists = head !== undefined && source === HEAD;
    const problem = head && conflictOf(local, head, this.exists, position);
    if (problem) throw archive.conflict(head, `${problem} ${settings.directory}. ${CONFLICT_REMEDY}`);
    this.#parts = parts;
    this.#version = version;
    // Without a head, the whole log is copied again: pruning may be deleting the extents that only a point uses.
    const blank = { ...position, format: BACKUP_FORMAT, id: 'none', atMs: head?.atMs ?? 0, segments: [], tail: '' };
    this.head = this.exists ? head! : { ...blank, ...this.#stamp() };
  }

  /** Without changes, this is a heartbeat: it only shows that this machine is running. */
  async write(changes: Partial<BackupHead> = {}): Promise<void> {
    const { archive, local, machine, random, warn } = this.#parts;
    const head = { ...this.head, ...this.#stamp(), ...changes, id: local.nextId(this.head.id, random) };
    const stored = await archive.replaceHead(head, this.#version);
    if (stored.head !== undefined && !local.knows(stored.head.id))
      throw archive.conflict(stored.head, `which has just taken it over. ${CONFLICT_REMEDY}`);
    if (!isDeepStrictEqual(stored.head, head))
      throw new UnreachableError(archive.name, 'a conditional write of its head was rejected. Try again.', false);
    if (!this.exists && local.status.copiedAtMs) {
      warn(
        'BACKUP_RESTARTED',
        `The backup at ${archive.name} had no "head" object, so the whole log is copied again. Check what removed it.`,
      );
      local.update({ copiedAtMs: 0, oldestAtMs: undefined, prunedAtMs: 0 });
    }
    this.head = head;
    this.exists = true;
    this.#version = stored.version;
    local.update({ beatAtMs: head.writtenAtMs, identity: machine.identityOf(local.folder), fingerprint: undefined });
  }

  /** Writes heartbeats until the work ends, so that no other machine takes over during a long upload. */
  async withHeartbeats<Result>(work: () => Promise<Result>): Promise<Result> {
    const working = work();
    while (!(await endsWithin(this.#parts.clock, this.#parts.settings.heartbeatMs, working))) {
      // If the problem persists, the write after the work fails too, and is reported.
      await this.write().catch(() => {});
    }
    return working;
  }

  #stamp(): Pick<BackupHead, 'host' | 'writtenAtMs' | 'heartbeatMs' | 'closed'> {
    const { settings, machine, clock } = this.#parts;
    return { host: machine.host, writtenAtMs: clock.now(), heartbeatMs: settings.heartbeatMs, closed: false };
  }
}

/** @param isHead false for a point, whose id may be too old to be remembered */
function conflictOf(local: LocalState, head: BackupHead, isHead: boolean, log: LogPosition): string | undefined {
  if (head.storeId !== log.storeId) return 'and belongs to another store than';
  if (head.id === local.restoredFrom) return undefined;
  if (isHead && !local.knows(head.id)) return 'from another copy of the log than';
  return head.epoch > log.epoch || head.durableSeq > log.lastSeq ? 'and is newer than' : undefined;
}
