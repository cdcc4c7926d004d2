import type { Mutant } from './mutant.js';

/** Bugs in syncing, locking and crash recovery. */
export const DISK_MUTANTS: readonly Mutant[] = [
  {
    name: 'short-write-ignored',
    mistake: 'A short write counts as complete.',
    file: 'packages/core/src/log-store/log/writing/segment-writer.ts',
    text: 'done += count;',
    replacement: 'done = bytes.length + 0 * count;',
    caughtBy: {
      file: 'packages/core/test/sim/crash.test.ts',
      title: 'loses no durable record and never mistakes a crash for corruption',
    },
  },
  {
    name: 'short-read-ignored',
    mistake: 'A short read is treated as the end of the file.',
    file: 'packages/core/src/log-store/log/disk/read-up-to.ts',
    text: 'while (length < bytes) {',
    replacement: 'for (; length === 0; ) {',
    caughtBy: {
      file: 'packages/core/test/sim/crash.test.ts',
      title: 'loses no durable record and never mistakes a crash for corruption',
    },
  },
  {
    name: 'new-segment-unsynced',
    mistake: 'A new segment is renamed into place before its header is synced.',
    file: 'packages/core/src/log-store/log/writing/segment-writer.ts',
    text: 'file.sync();',
    replacement: '',
    caughtBy: {
      file: 'packages/core/test/sim/crash.test.ts',
      title: 'loses no durable record and never mistakes a crash for corruption',
    },
  },
  {
    name: 'directory-unsynced',
    mistake: 'The directory is not synced after a file is created and renamed.',
    file: 'packages/core/src/log-store/log/writing/segment-writer.ts',
    text: 'fileSystem.syncDirectory(dirname(path));',
    replacement: '',
    caughtBy: {
      file: 'packages/core/test/sim/crash.test.ts',
      title: 'loses no durable record and never mistakes a crash for corruption',
    },
  },
  {
    name: 'new-directory-unsynced',
    mistake: 'The parents of new directories are not synced.',
    file: 'packages/core/src/log-store/log/node-file-system.ts',
    text: 'for (const path of made.reverse()) this.syncDirectory(dirname(path));',
    replacement: '',
    caughtBy: {
      file: 'packages/core/src/log-store/log/node-file-system.test.ts',
      title: 'syncs the parent of each new directory',
    },
  },
  {
    name: 'sealed-too-early',
    mistake: 'A segment is sealed before the next one is durable.',
    file: 'packages/core/src/log-store/log/writing/segment-rotation.ts',
    text: 'const seal = planSeal(place);',
    replacement: 'const seal = planSeal(place); old.append(seal.bytes); old.file.syncData(); old.append = () => {};',
    caughtBy: {
      file: 'packages/core/test/sim/crash.test.ts',
      title: 'loses no durable record and never mistakes a crash for corruption',
    },
  },
  {
    name: 'seal-unsynced',
    mistake: 'Frames are written to a new segment before the previous seal is durable.',
    file: 'packages/core/src/log-store/log/writing/segment-rotation.ts',
    text: 'old.file.syncData();',
    replacement: '',
    caughtBy: {
      file: 'packages/core/test/sim/crash.test.ts',
      title: 'loses no durable record and never mistakes a crash for corruption',
    },
  },
  {
    name: 'rotated-under-a-sync',
    mistake: 'The log rotates while a sync is in progress.',
    file: 'packages/core/src/log-store/log/segmented-log.ts',
    text: 'if (!this.#syncing) this.#rotateWhenFull();',
    replacement: 'this.#rotateWhenFull();',
    caughtBy: {
      file: 'packages/core/src/log-store/log/segmented-log.test.ts',
      title: 'rotates a full segment once no sync is running and no records are pending',
    },
  },
  {
    name: 'sync-covers-too-much',
    mistake: 'A sync is assumed to cover data written after it began.',
    file: 'packages/core/src/log-store/log/segmented-log.ts',
    text: 'this.#durableSeq = Math.max(this.#durableSeq, upTo);',
    replacement: 'this.#durableSeq = Math.max(this.#writtenSeq, upTo);',
    caughtBy: {
      file: 'packages/core/src/log-store/log/segmented-log.test.ts',
      title: 'marks only the frames written before a sync started as durable',
    },
  },
  {
    name: 'sync-retried',
    mistake: 'A failed sync is retried, and its success is trusted.',
    file: 'packages/core/src/log-store/log/segmented-log.ts',
    text: "if (error !== undefined) this.#poison.failed('sync', error);",
    replacement: 'if (error !== undefined) file.syncData();',
    caughtBy: {
      file: 'packages/core/src/log-store/log/segmented-log.test.ts',
      title: 'is poisoned by a sync that fails in the background',
    },
  },
  {
    name: 'failure-forgotten',
    mistake: 'The log keeps running after a failed write.',
    file: 'packages/core/src/log-store/log/writing/poison.ts',
    text: "this.#failure ??= new StoreFailedError('unknown', detail, { cause });\n    return this.#failure;",
    replacement: "return new StoreFailedError('unknown', detail, { cause });",
    caughtBy: {
      file: 'packages/core/src/log-store/log/segmented-log.test.ts',
      title: 'is poisoned by a write that fails with EIO, and recovers on reopening',
    },
  },
  {
    name: 'torn-tail-not-kept',
    mistake: 'A torn tail is truncated without saving its bytes.',
    file: 'packages/core/src/log-store/log/recovery/quarantine.ts',
    text: 'writeFully(target, chunk.subarray(0, count), done);',
    replacement: '',
    caughtBy: {
      file: 'packages/core/src/log-store/log/segmented-log.test.ts',
      title: 'truncates, quarantines and reports a torn tail',
    },
  },
  {
    name: 'tail-repaired-in-place',
    mistake: 'A torn segment is repaired in place instead of being replaced by a durable copy.',
    file: 'packages/core/src/log-store/log/recovery/segment-rewrite.ts',
    text: 'createFileAtomically(target.fileSystem, target.directory, segment.file, fill).close();',
    replacement:
      "const file = target.fileSystem.open(segment.file, 'write'); fill(file); file.syncData(); void createFileAtomically;",
    caughtBy: {
      file: 'packages/core/test/sim/crash.test.ts',
      title: 'recovers from a crash at any step of recovery',
    },
  },
  {
    name: 'unclean-tail-appended-to',
    mistake: 'After a crash, the log is appended to as if it had been closed cleanly.',
    file: 'packages/core/src/log-store/log/recovery/recovery.ts',
    text: 'tail === undefined || examination.clean ? tail?.header.salt : randomSalt(options.random);',
    replacement: 'tail?.header.salt; (examination as { clean: boolean }).clean = true;',
    caughtBy: {
      file: 'packages/core/test/sim/crash.test.ts',
      title: 'loses no durable record and never mistakes a crash for corruption',
    },
  },
  {
    name: 'retired-removed-first',
    mistake: 'Retired segments are removed before the header that retires them is durable.',
    file: 'packages/core/src/log-store/log/recovery/recovery.ts',
    text: 'const tail = examination.segments.at(-1);\n  const salt',
    replacement:
      'for (const { file } of examination.retired.splice(0)) fileSystem.remove(file);\n  const tail = examination.segments.at(-1);\n  const salt',
    caughtBy: {
      file: 'packages/core/src/log-store/log/segmented-log.test.ts',
      title: 'removes retired segments only when the header that retires them is durable',
    },
  },
  {
    name: 'leftovers-left',
    mistake: 'Temporary files left by a crash are never removed.',
    file: 'packages/core/src/log-store/log/recovery/recovery.ts',
    text: 'for (const name of examination.temporary) removeLeftover(fileSystem, join(directory, name));',
    replacement: '',
    caughtBy: {
      file: 'packages/core/src/log-store/log/segmented-log.test.ts',
      title: 'removes temporary files and keeps unrelated ones',
    },
  },
  {
    name: 'leftover-must-be-there',
    mistake: 'Opening fails if another thread removes a temporary file first.',
    file: 'packages/core/src/log-store/log/recovery/recovery.ts',
    text: "codeOf(error) !== 'ENOENT' && !isPinned",
    replacement: '!isPinned',
    caughtBy: {
      file: 'packages/core/src/log-store/log/segmented-log.test.ts',
      title: 'opens even if a leftover file disappears just before it is removed',
    },
  },
  {
    name: 'removed-under-its-name',
    mistake: 'A retired segment keeps its name while it is deleted in the background, so an open can still read it.',
    file: 'packages/core/src/log-store/log/writing/sealed-segments.ts',
    text: 'fileSystem.rename(segment.file, gone);\n    fileSystem.removeInBackground(gone);',
    replacement: 'fileSystem.removeInBackground(segment.file);',
    caughtBy: {
      file: 'packages/core/src/log-store/log/segmented-log.test.ts',
      title: 'renames a retired segment immediately and deletes it in the background',
    },
  },
  {
    name: 'epoch-not-raised',
    mistake: 'Opening the log does not start a new epoch.',
    file: 'packages/core/src/log-store/log/recovery/open-log.ts',
    text: '1 + Math.max(lastEpoch, ',
    replacement: 'Math.max(1, lastEpoch, ',
    caughtBy: {
      file: 'packages/core/src/log-store/log/segmented-log.test.ts',
      title: 'continues sequence numbers across opens and increments the epoch',
    },
  },
  {
    name: 'id-floor-not-written',
    mistake: 'A new segment does not record which ids have been used.',
    file: 'packages/core/src/log-store/log/segmented-log.ts',
    text: 'this.#nextId = Math.max(this.#nextId, nextId);',
    replacement: 'void nextId;',
    caughtBy: {
      file: 'packages/core/src/log-store/log/segmented-log.test.ts',
      title: 'rotates a full segment once no sync is running and no records are pending',
    },
  },
  {
    name: 'id-floor-not-read',
    mistake: 'Opening ignores the id floor in the segment headers.',
    file: 'packages/core/src/log-store/log/recovery/open-log.ts',
    text: 'largest(headers, (header) => header.idFloor),',
    replacement: '0,',
    caughtBy: {
      file: 'packages/core/src/log-store/engine/log-engine.test.ts',
      title: 'applies even if no record of those ids remains',
    },
  },
  {
    name: 'lock-ignored',
    mistake: 'A directory is opened although another process holds its lock.',
    file: 'packages/core/src/log-store/log/locking/directory-lock.ts',
    text: "if ('holderPid' in lock) throw new StoreLockedError(directory, lock.holderPid);",
    replacement: "if ('holderPid' in lock) return { unlock: () => void StoreLockedError };",
    caughtBy: {
      file: 'packages/core/src/log-store/log/segmented-log.test.ts',
      title: 'releases the lock on close, even if closing fails',
    },
  },
  {
    name: 'lock-not-taken',
    mistake: 'The lock file is written but never locked.',
    file: 'packages/core/src/log-store/log/node-file-system.ts',
    text: "if (!tryLockFile(descriptor, 'exclusive')) {",
    replacement: 'if (tryLockFile === undefined) {',
    caughtBy: {
      file: 'packages/core/src/log-store/log/node-file-system.test.ts',
      title: 'takes an exclusive lock, records its PID and releases it',
    },
  },
  {
    name: 'lock-kept',
    mistake: 'A failed open keeps the lock.',
    file: 'packages/core/src/log-store/log/recovery/open-log.ts',
    text: 'lock.unlock();',
    replacement: '',
    caughtBy: {
      file: 'packages/core/src/log-store/log/segmented-log.test.ts',
      title: 'releases the lock if opening fails',
    },
  },
  {
    name: 'removal-unnoticed',
    mistake: 'The store keeps running after its active segment is deleted or replaced.',
    file: 'packages/core/src/log-store/log/writing/file-identity-check.ts',
    text: 'if (!active.file.isAt(path)) throw replacedError(path);',
    replacement: 'void path;',
    caughtBy: {
      file: 'packages/core/test/log-store/log/file-identity.test.ts',
      title: 'checks its files at most ten times per second for writes without a sync',
    },
  },
  {
    name: 'other-store-taken',
    mistake: 'A reopened store accepts a different or empty directory.',
    file: 'packages/core/src/log-store/log/recovery/open-log.ts',
    text: 'requireSameStore(headers[0]?.storeId, options);',
    replacement: 'void requireSameStore;',
    caughtBy: {
      file: 'packages/core/src/log-store/log/segmented-log.test.ts',
      title: 'reopens only the store that was open before',
    },
  },
];
