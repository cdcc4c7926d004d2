import type { Clock } from '@holdfast/contract';
import type { LogSnapshot } from '../log/reading/log-snapshot.js';
import { ReadWindow } from '../log/reading/read-window.js';
import { extentName, inParallel, timeOfObject } from './archive.js';
import type { BackupHead, Extent, SegmentCopy } from './backup-head.js';
import type { BackupParts } from './backup-parts.js';
import { HeadWriter } from './head-writer.js';
import { readSegment, type ScannedSegment, scanLog, takeSnapshot } from './log-scan.js';

const HEARTBEATS_PER_POINT = 2;

/** Whether this much time has passed, or the clock was set back. */
export function hasElapsed(clock: Clock, ms: number, sinceMs = 0): boolean {
  return Math.abs(clock.now() - sinceMs) >= ms;
}

/** Brings the backup up to date. Its methods need the local lock. */
export class Copier {
  readonly #parts: BackupParts;
  /**
   * The extents that were uploaded by rounds which then failed, by byte range. The next round can reuse those that are
   * newer than the head, because pruning never deletes them.
   */
  readonly #uploaded = new Map<string, string>();
  /** One buffer serves all uploads, because an extent is compressed before its upload first waits. */
  readonly #window = new ReadWindow();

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
        isLast || problem !== undefined || hasElapsed(clock, settings.heartbeatMs - settings.intervalMs / 2, beatAtMs);
      if (!mustWrite && snapshot.fingerprint === fingerprint) return local.update({ copiedAtMs: nowMs });
      const head = await this.#copy(snapshot, nowMs, mustWrite, isLast);
      if (head === undefined) return;
      await this.#savePointIfDue(head, isLast);
      local.update({ copiedAtMs: nowMs, fingerprint: snapshot.fingerprint });
    } finally {
      snapshot.close();
    }
  }

  /** Returns the new head, or `undefined` if the new frames can wait for the next heartbeat. */
  async #copy(
    snapshot: LogSnapshot,
    nowMs: number,
    mustWrite: boolean,
    isLast: boolean,
  ): Promise<BackupHead | undefined> {
    const { settings, archive, local, machine, clock } = this.#parts;
    const latest = await archive.latest();
    const writer = new HeadWriter(this.#parts, latest, (await scanLog(clock, snapshot, latest.head, true)).position);
    // Write a head before any extent, so that no other log can start to use the same location.
    if (!writer.exists) await writer.write();
    const before = writer.head;
    const { position, tail, isClosed, ...scan } = await writer.withHeartbeats(() => scanLog(clock, snapshot, before));
    const hasChanges = scan.hasChanges || before.segments.length === 0;
    if (!hasChanges && !mustWrite && local.status.fingerprint !== undefined) return undefined;
    const atMs = Math.max(nowMs, before.atMs + 1);
    for (const [range, name] of this.#uploaded) if (timeOfObject(name) <= before.atMs) this.#uploaded.delete(range);
    const segments = await writer.withHeartbeats(() => this.#upload(snapshot, scan.segments, atMs));
    const closed = isLast && isClosed && !machine.isShared(settings.directory);
    // New extents need a point even on an idle log, because pruning deletes only extents that are older than a point.
    if (hasChanges || scan.segments.some(({ additions }) => additions.length > 0)) local.update({ needsPoint: true });
    await writer.write({ ...position, atMs, segments, tail, closed });
    // The head now lists these extents. If the target is rolled back to an earlier head, they must be uploaded again.
    this.#uploaded.clear();
    return writer.head;
  }

  async #upload(snapshot: LogSnapshot, segments: readonly ScannedSegment[], atMs: number): Promise<SegmentCopy[]> {
    const uploads: (() => Promise<void>)[] = [];
    const copies = segments.map(({ additions, ...copy }) => {
      const extents: Extent[] = [...copy.extents];
      for (const [index, boundary] of additions.entries()) {
        const from = (additions[index - 1] ?? copy.extents.at(-1))?.end ?? 0;
        uploads.push(async () => {
          extents[copy.extents.length + index] = {
            ...boundary,
            name: await this.#uploadExtent(snapshot, copy, from, boundary.end, atMs),
          };
        });
      }
      return { ...copy, extents };
    });
    await inParallel(uploads, (upload) => upload());
    return copies;
  }

  async #uploadExtent(
    snapshot: LogSnapshot,
    { number, salt }: SegmentCopy,
    from: number,
    end: number,
    atMs: number,
  ): Promise<string> {
    const range = `${salt} ${from} ${end}`;
    const known = this.#uploaded.get(range);
    if (known !== undefined) return known;
    const bytes = readSegment(snapshot, this.#window, number, from, end);
    const name = extentName(atMs, bytes);
    await this.#parts.archive.saveExtent(name, bytes);
    this.#uploaded.set(range, name);
    return name;
  }

  async #savePointIfDue(head: BackupHead, isLast: boolean): Promise<void> {
    const { settings, archive, local, clock } = this.#parts;
    const { needsPoint, pointAtMs, oldestAtMs = head.atMs } = local.status;
    if (!isLast && !(needsPoint && hasElapsed(clock, HEARTBEATS_PER_POINT * settings.heartbeatMs, pointAtMs))) return;
    await archive.savePoint(head);
    local.update({ needsPoint: false, pointAtMs: clock.now(), oldestAtMs });
  }
}
