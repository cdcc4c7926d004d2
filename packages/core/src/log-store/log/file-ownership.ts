// A log's files are private to their owner, so whatever root creates in a log must be given to the application's user.
// That user can replace any name in the directory at any time, so nothing here follows a link that they control.

import {
  closeSync,
  constants,
  existsSync,
  fchownSync,
  fstatSync,
  lchownSync,
  lstatSync,
  openSync,
  statSync,
} from 'node:fs';
import { basename, dirname, join, resolve } from 'node:path';
import process from 'node:process';
import { codeOf } from './disk/system-error.js';
import { LOCK_NAME } from './locking/directory-lock.js';

export const DIRECTORY_MODE = 0o700;
const ROOT = 0;
const STICKY = 0o1000;
const DESCRIPTORS = '/proc/self/fd';
const { O_DIRECTORY, O_NOFOLLOW, O_NONBLOCK, O_RDONLY } = constants;
/** The entry has gone or become a link, or root may not change owners here, as in some containers and mounts. */
const CANNOT_CHANGE = ['ENOENT', 'ELOOP', 'EPERM', 'EACCES', 'EINVAL', 'ENOTSUP', 'ENOSYS'];

interface Owner {
  readonly uid: number;
  readonly gid: number;
}

export function isRoot(): boolean {
  return process.geteuid?.() === ROOT;
}

/**
 * If this process is root, gives a file, folder or socket that it has created to the user of a directory.
 * @param directory Default: the directory that contains `path`.
 */
export function inheritOwner(path: string, directory?: string): void {
  if (!isRoot()) return;
  const absolute = resolve(path);
  try {
    withDescriptor(dirname(absolute), O_DIRECTORY, (descriptor) => {
      // Unlike its name, the descriptor cannot refer to another directory in the second step.
      const parent = existsSync(DESCRIPTORS) ? `${DESCRIPTORS}/${descriptor}` : dirname(absolute);
      const owner = userOf(directory ?? parent);
      if (owner.uid !== ROOT) changeOwner(join(parent, basename(absolute)), owner);
    });
  } catch (error) {
    if (!CANNOT_CHANGE.includes(codeOf(error))) throw error;
  }
}

/** A mounted volume often belongs to root, so the lock file comes first, except in a public directory such as /tmp. */
function userOf(directory: string): Owner {
  const own = statSync(directory);
  const lock = own.mode & STICKY ? undefined : lstatSync(join(directory, LOCK_NAME), { throwIfNoEntry: false });
  return lock?.isFile() && lock.uid !== ROOT ? lock : own;
}

/** Leaves a file with a second name alone, because it may be a hard link to any file of root's. */
function changeOwner(path: string, { uid, gid }: Owner): void {
  // After a `stat` of a socket without `bigint`, Node resolves imports without following links.
  const entry = lstatSync(path, { bigint: true });
  if (entry.isSocket()) {
    if (entry.nlink === 1n) lchownSync(path, uid, gid);
    return;
  }
  withDescriptor(path, O_NOFOLLOW | O_NONBLOCK, (descriptor) => {
    const opened = fstatSync(descriptor);
    if (opened.uid === ROOT && (opened.isDirectory() || opened.nlink === 1)) fchownSync(descriptor, uid, gid);
  });
}

function withDescriptor(path: string, flags: number, use: (descriptor: number) => void): void {
  const descriptor = openSync(path, O_RDONLY | flags);
  try {
    use(descriptor);
  } finally {
    closeSync(descriptor);
  }
}
