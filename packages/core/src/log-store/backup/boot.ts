/** Decides, before the log is opened, whether this directory may continue the backup. */

import { pause } from '../../runtime/delays.js';
import { type Latest, NEW_LOCATION } from './archive.js';
import type { BackupHead, LogPosition } from './backup-head.js';
import { MISSED_HEARTBEATS } from './backup-options.js';
import type { BackupParts } from './backup-parts.js';
import { CONFLICT_REMEDY, HeadWriter } from './head-writer.js';
import { scanLog, takeSnapshot } from './log-scan.js';
import { hasLog, restore } from './restore.js';

const POLLS_PER_HEARTBEAT = 30;
/**
 * The shortest wait, in heartbeats. After an outage of the target, even the head of a running machine is old, and that
 * machine needs time for its next attempt.
 */
const WAIT_HEARTBEATS_MIN = 0.25;

/** Whether opening unchecked could run the jobs of another machine, or hide that the log is lost. */
export function mustReachBackup({ settings, local, fileSystem }: BackupParts): boolean {
  return !hasLog(fileSystem, settings.directory) || local.restoredFrom !== '';
}

/**
 * Needs the local lock.
 * @param onReached called when the backup has responded, and the check is about to wait for another machine
 * @throws BackupError
 */
export async function checkAtBoot(parts: BackupParts, onReached: () => void): Promise<void> {
  const { settings, archive, local, machine, fileSystem, warn } = parts;
  let latest = await archive.latest();
  const wasEmpty = !hasLog(fileSystem, settings.directory);
  if (wasEmpty && latest.source === undefined) {
    const problem = `There is no backup at ${archive.name}, so a new store is created.`;
    if (settings.restoreIfEmpty) warn('BACKUP_EMPTY', `${problem} If you expected one, check backup.to.`);
    return;
  }
  if (wasEmpty) latest = await restoreIntoEmpty(parts, latest);
  const { head } = latest;
  const position = await positionOf(parts, latest);
  const writer = new HeadWriter(parts, latest, position);
  const isRestored = head?.id === local.restoredFrom;
  const identity = machine.identityOf(local.folder);
  const isCopy = (local.status.identity ?? identity) !== identity;
  if (!wasEmpty && (isRestored || isCopy)) {
    onReached();
    await awaitStop(parts, latest, (newer) => {
      const problem = `which is later than the state in ${settings.directory}. Make sure that machine has stopped.`;
      throw archive.conflict(newer, `${problem} ${CONFLICT_REMEDY}`);
    });
  }
  // The restored log may be older than the head that it replaces. Save that head, so that the restore can be undone.
  if (isRestored && head.segments.length > 0) await archive.savePoint(head);
  await writer.write(isRestored ? position : {});
  local.clearRestored();
  local.update({ prunedAtMs: 0 });
  if (!isRestored) return;
  const time = wasEmpty ? ` as of ${new Date(head.atMs).toISOString()}` : '';
  const effect = wasEmpty && head.closed ? '' : ' Any job that finished later will run again.';
  warn('BACKUP_RESTORED', `${settings.directory} was restored from ${archive.name}${time}.${effect}`);
}

/** Returns the head that the other machine left. */
async function restoreIntoEmpty(parts: BackupParts, latest: Latest): Promise<Latest> {
  const { settings, archive, clock, warn } = parts;
  if (latest.head !== undefined && !settings.restoreIfEmpty) {
    const remedy = `Run holdfast restore, or set backup.restoreIfEmpty. ${NEW_LOCATION}`;
    throw archive.conflict(latest.head, `but ${settings.directory} has no log. ${remedy}`);
  }
  const startMs = clock.monotonicMs();
  let hasWarned = false;
  // A machine that is shutting down keeps writing while its jobs finish, so it is given time to stop.
  const last = await awaitStop(parts, latest, (newer) => {
    if (newer.closed) return;
    const remedy = 'Stop that machine. To run on several machines, use PostgreSQL or MySQL.';
    const leftMs = startMs + MISSED_HEARTBEATS * newer.heartbeatMs - clock.monotonicMs();
    if (leftMs <= 0) throw archive.conflict(newer, `which is still running. ${remedy}`);
    const wait = `Waiting about ${Math.ceil(leftMs / 1000)} s for it to shut down.`;
    if (!hasWarned) warn('BACKUP_WAITING', `${newer.host} is still writing the backup. ${wait} ${remedy}`);
    hasWarned = true;
  });
  await restore(parts, settings);
  return last;
}

async function positionOf({ settings, fileSystem, clock }: BackupParts, { head }: Latest): Promise<LogPosition> {
  const snapshot = takeSnapshot(fileSystem, settings.directory);
  return (await scanLog(clock, snapshot, head, true).finally(() => snapshot.close())).position;
}

/**
 * Waits until the head's machine has closed it, or has missed its heartbeats. The head's age comes from the target's
 * clock, so a wait that is interrupted continues on the next start, even on another disk.
 * @param onWrite receives each new head, and throws to end the wait
 * @returns the last head
 */
async function awaitStop(parts: BackupParts, first: Latest, onWrite: (head: BackupHead) => void): Promise<Latest> {
  const { archive, clock, warn } = parts;
  for (let latest = first; ;) {
    const { head, source, version } = latest;
    if (head === undefined || head.closed) return latest;
    const { host, heartbeatMs } = head;
    const ageMs = await archive.target.ageMs(source!);
    const waitMs = Math.max(WAIT_HEARTBEATS_MIN * heartbeatMs, MISSED_HEARTBEATS * heartbeatMs - ageMs);
    if (latest === first) {
      const wait = `Waiting ${Math.ceil(waitMs / 1000)} s to be sure that it has stopped.`;
      warn('BACKUP_WAITING', `${host} has not closed the backup at ${archive.name}. ${wait}`);
    }
    for (const untilMs = clock.monotonicMs() + waitMs; latest.version === version; latest = await archive.latest()) {
      if (clock.monotonicMs() >= untilMs) return latest;
      await pause(clock, heartbeatMs / POLLS_PER_HEARTBEAT);
    }
    if (latest.head !== undefined) onWrite(latest.head);
  }
}
