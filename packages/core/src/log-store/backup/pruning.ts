import { segmentName } from '../log/format/segment-name.js';
import { ReadWindow } from '../log/reading/read-window.js';
import { extentName, inParallel, timeOfObject } from './archive.js';
import { type BackupHead, extentNamesOf } from './backup-head.js';
import type { BackupParts } from './backup-parts.js';
import { Inventory } from './inventory.js';
import { readSegment, takeSnapshot } from './log-scan.js';

export const LIFECYCLE_REMEDY = "Check what changes the objects, such as a bucket's lifecycle rules.";

export interface PruningResult {
  /** The earliest time that can be restored. */
  readonly oldestAtMs?: number;
  /** The objects that cannot be read, and that the log has no data to replace. Only earlier states can need them. */
  readonly lost: readonly string[];
}

/**
 * Replaces the head's unreadable extents, and deletes what no restore within `keepMs` needs. This can run concurrently
 * with rounds, because a later head uses only the extents of this head, and newer ones.
 */
export async function prune(parts: BackupParts): Promise<PruningResult> {
  const { archive, local } = parts;
  const { head } = await archive.latest();
  if (head === undefined || !local.knows(head.id)) return { lost: [] };
  const inventory = await Inventory.take(archive);
  if (!inventory.canRestore(head)) await replaceUnreadable(parts, head, inventory);
  const deleted = await deleteExpired(parts, head, inventory);
  const retained = inventory.points.filter((name) => !deleted.has(name));
  const oldestAtMs = retained.length > 0 && ((await oldestRestorable(retained, inventory)) ?? head.atMs);
  return { ...(oldestAtMs && { oldestAtMs }), lost: [...inventory.unreadable].filter((name) => !deleted.has(name)) };
}

/** An extent keeps its name, so the points that use it are repaired too. */
async function replaceUnreadable(parts: BackupParts, head: BackupHead, inventory: Inventory): Promise<void> {
  const { settings, archive, fileSystem, warn } = parts;
  const snapshot = takeSnapshot(fileSystem, settings.directory);
  const window = new ReadWindow();
  const replaced: string[] = [];
  try {
    for (const { number, extents } of head.segments) {
      // If compaction has removed the segment, the next head will not need its extents.
      if (!snapshot.segmentNames.includes(segmentName(number))) continue;
      for (const [index, { name, end }] of extents.entries()) {
        if (!inventory.unreadable.has(name)) continue;
        const bytes = readSegment(snapshot, window, number, extents[index - 1]?.end ?? 0, end);
        if (extentName(timeOfObject(name), bytes) !== name)
          throw archive.damage(`${name} cannot be read, and the log no longer has its contents`);
        await archive.saveExtent(name, bytes);
        inventory.markUploaded(name);
        replaced.push(name);
      }
    }
  } finally {
    snapshot.close();
    if (replaced.length > 0)
      warn(
        'BACKUP_REPAIRED',
        `${archive.describeUnreadable(replaced)} The data was uploaded again. ${LIFECYCLE_REMEDY}`,
      );
  }
}

/** Returns the names of the deleted objects. */
async function deleteExpired(parts: BackupParts, head: BackupHead, inventory: Inventory): Promise<Set<string>> {
  const { settings, archive, clock } = parts;
  const { points, extents, unreadable } = inventory;
  // The last point before the retention period is kept, because it is the state at the start of that period.
  const first = points.findLast((name) => timeOfObject(name) <= clock.now() - settings.keepMs && !unreadable.has(name));
  if (first === undefined) return new Set();
  const oldest = await archive.point(first);
  const used = new Set([oldest, head].flatMap(extentNamesOf));
  const expiredPoints = points.filter((name) => name < first);
  const expiredExtents = extents.filter((name) => timeOfObject(name) <= oldest.atMs && !used.has(name));
  // Points go first, so that an interruption leaves no point without its extents.
  for (const names of [expiredPoints, expiredExtents]) await inParallel(names, (name) => archive.target.delete(name));
  return new Set([...expiredPoints, ...expiredExtents]);
}

/** Usually that is the first point. Otherwise a binary search is enough, because lifecycle rules go by age. */
async function oldestRestorable(points: readonly string[], inventory: Inventory): Promise<number | undefined> {
  let [low, high] = [0, points.length];
  for (let index = 0; low < high; index = Math.floor((low + high) / 2)) {
    if (await inventory.restorable(points[index]!)) high = index;
    else low = index + 1;
  }
  return low < points.length ? timeOfObject(points[low]!) : undefined;
}
