import type { Clock } from '@holdfast/contract';
import type { LogSnapshot } from '../log/reading/log-snapshot.js';
import { type BackupHead, inParallel, type Piece, pieceName, type SegmentCopy, timeOfObject } from './archive.js';
import type { BackupParts } from './backup-parts.js';
import { HeadWriter } from './head-writer.js';
import { readSegment, type ScannedSegment, scanLog, takeSnapshot } from './log-scan.js';

const BEATS_PER_POINT = 2;

/** Whether this much time has passed, or the clock was set back. */
export function hasElapsed(clock: Clock, ms: number, sinceMs = 0): boolean {
  return Math.abs(clock.now() - sinceMs) >= ms;
}

/** Brings the backup up to date. Its methods need the local lock. */
export class Copier {
  readonly #parts: BackupParts;
  /** The pieces that failed rounds have uploaded, by range. Retention spares them while they are newer than the head. */
  readonly #uploaded = new Map<string, string>();

  constructor(parts: BackupParts) {
    this.#parts = parts;
  }

  /** @param isLast whether this process has closed the store */
  async runRound(isLast: boolean): Promise<void> {
    const { settings, local, fileSystem, clock } = this.#parts;
    const { fingerprint, beatAtMs, problem } = local.status;
    const nowMs = clock.now();
    const snapshot = takeSnapshot(fileSystem, settings.directory);
    try {
      const mustWrite =
        isLast || problem !== undefined || hasElapsed(clock, settings.beatMs - settings.intervalMs / 2, beatAtMs);
      if (!mustWrite && snapshot.fingerprint === fingerprint) return local.update({ copiedAtMs: nowMs });
      const head = await this.#copy(snapshot, nowMs, mustWrite, isLast);
      if (head === undefined) return;
      await this.#savePointIfDue(head, isLast);
      local.update({ copiedAtMs: nowMs, fingerprint: snapshot.fingerprint });
    } finally {
      snapshot.close();
    }
  }

  /** Returns `undefined` if the changes can wait for the next beat. */
  async #copy(
    snapshot: LogSnapshot,
    nowMs: number,
    mustWrite: boolean,
    isLast: boolean,
  ): Promise<BackupHead | undefined> {
    const { settings, archive, local, machine, clock } = this.#parts;
    const latest = await archive.latest();
    const writer = new HeadWriter(this.#parts, latest, (await scanLog(clock, snapshot, latest.head, true)).facts);
    // The target is claimed before anything else is written to it.
    if (!writer.exists) await writer.write();
    const before = writer.head;
    const { facts, tail, isClosed, ...scan } = await writer.whileBeating(() => scanLog(clock, snapshot, before));
    const hasNews =
      scan.hasNews || before.segments.length === 0 || scan.segments.some(({ additions }) => additions.length > 0);
    if (!hasNews && !mustWrite && local.status.fingerprint !== undefined) return undefined;
    const atMs = Math.max(nowMs, before.atMs + 1);
    for (const [range, name] of this.#uploaded) if (timeOfObject(name) <= before.atMs) this.#uploaded.delete(range);
    const segments = await writer.whileBeating(() => this.#upload(snapshot, scan.segments, atMs));
    const closed = isLast && isClosed && !machine.isShared(settings.directory);
    if (hasNews) local.update({ needsPoint: true });
    await writer.write({ ...facts, atMs, segments, tail, closed });
    // From now on only the head proves that these pieces exist, because the target can be rolled back.
    this.#uploaded.clear();
    return writer.head;
  }

  async #upload(snapshot: LogSnapshot, segments: readonly ScannedSegment[], atMs: number): Promise<SegmentCopy[]> {
    const uploads: (() => Promise<void>)[] = [];
    const copies = segments.map(({ additions, ...copy }) => {
      const pieces: Piece[] = [...copy.pieces];
      for (const [index, boundary] of additions.entries()) {
        const from = (additions[index - 1] ?? copy.pieces.at(-1))?.end ?? 0;
        uploads.push(async () => {
          pieces[copy.pieces.length + index] = {
            ...boundary,
            name: await this.#uploadPiece(snapshot, copy, from, boundary.end, atMs),
          };
        });
      }
      return { ...copy, pieces };
    });
    await inParallel(uploads, (upload) => upload());
    return copies;
  }

  async #uploadPiece(
    snapshot: LogSnapshot,
    { number, salt }: SegmentCopy,
    from: number,
    end: number,
    atMs: number,
  ): Promise<string> {
    const range = `${salt} ${from} ${end}`;
    const known = this.#uploaded.get(range);
    if (known !== undefined) return known;
    const bytes = readSegment(snapshot, number, from, end);
    const name = pieceName(atMs, bytes);
    await this.#parts.archive.savePiece(name, bytes);
    this.#uploaded.set(range, name);
    return name;
  }

  async #savePointIfDue(head: BackupHead, isLast: boolean): Promise<void> {
    const { settings, archive, local, clock } = this.#parts;
    const { needsPoint, pointAtMs, oldestAtMs = head.atMs } = local.status;
    if (!isLast && !(needsPoint && hasElapsed(clock, BEATS_PER_POINT * settings.beatMs, pointAtMs))) return;
    await archive.savePoint(head);
    local.update({ needsPoint: false, pointAtMs: clock.now(), oldestAtMs });
  }
}
