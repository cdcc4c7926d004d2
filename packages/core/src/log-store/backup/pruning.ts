import { segmentName } from '../log/format/segment-name.js';
import { type BackupHead, inParallel, pieceName, timeOfObject } from './archive.js';
import type { BackupParts } from './backup-parts.js';
import { readSegment, takeSnapshot } from './log-scan.js';

/**
 * Deletes what no restore within `keepMs` needs, and replaces pieces that have gone missing. It can overlap with rounds:
 * a later head uses only pieces of this one, and newer pieces.
 * @returns the time of the oldest point that remains
 */
export async function prune(parts: BackupParts): Promise<number | undefined> {
  const { settings, archive, local, clock } = parts;
  const points = await archive.list('points');
  const { head } = await archive.latest();
  if (head === undefined || !local.knows(head.id)) return local.status.oldestAtMs;
  const pieces = await archive.list('data');
  await replaceMissing(parts, head, new Set(pieces));
  // This point stays, because it is the state at the start of the period.
  const expired = points.findLast((name) => timeOfObject(name) <= clock.now() - settings.keepMs);
  if (expired === undefined) return points[0] === undefined ? undefined : timeOfObject(points[0]);
  const oldest = await archive.point(expired);
  const used = new Set([...oldest.segments, ...head.segments].flatMap(({ pieces }) => pieces.map(({ name }) => name)));
  const remove = (name: string): Promise<void> => archive.target.delete(name);
  await inParallel(
    points.filter((name) => name < expired),
    remove,
  );
  await inParallel(
    pieces.filter((name) => timeOfObject(name) <= oldest.atMs && !used.has(name)),
    remove,
  );
  return oldest.atMs;
}

/** A piece keeps its name, so that the points which use it are repaired too. */
async function replaceMissing(
  { settings, archive, fileSystem }: BackupParts,
  head: BackupHead,
  stored: ReadonlySet<string>,
): Promise<void> {
  const snapshot = takeSnapshot(fileSystem, settings.directory);
  try {
    for (const { number, pieces } of head.segments) {
      for (const [index, { name, end }] of pieces.entries()) {
        if (stored.has(name) || !snapshot.segmentNames.includes(segmentName(number))) continue;
        const bytes = readSegment(snapshot, number, pieces[index - 1]?.end ?? 0, end);
        if (pieceName(timeOfObject(name), bytes) !== name)
          throw archive.damage(`${name} is missing, and the log no longer has its contents`);
        await archive.savePiece(name, bytes);
      }
    }
  } finally {
    snapshot.close();
  }
}
