import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { CannotRunError } from '../scenario.js';
import { findProgram, runProgram } from './command.js';
import { ControlGroup } from './control-group.js';
import { Disk } from './disk.js';
import { fakeTimeLibrary } from './fake-clock.js';
import { inOwnNamespaces } from './namespaces.js';
import { compileNative, eatMyData } from './preloads.js';
import { assertStrace } from './strace.js';
import { assertFuse } from './write-cache.js';

/** Something that a scenario needs from this machine. `missing` returns why it is unavailable, or `undefined`. */
export interface Prerequisite {
  readonly name: string;
  readonly neededBy: string;
  missing(scratch: string): string | undefined;
}

const MIB = 1024 * 1024;

const PREREQUISITES: readonly Prerequisite[] = [
  {
    name: 'root',
    neededBy: 'power, sectors, nospace, limits, the real EIO of badsync',
    missing: () => (process.getuid?.() === 0 ? undefined : 'not root'),
  },
  {
    name: 'C compiler',
    neededBy: 'power, badsync',
    missing: () => (findProgram('cc') ? undefined : 'apt-get install gcc libc6-dev'),
  },
  {
    name: 'tmpfs',
    neededBy: 'nospace, badsync',
    missing: (scratch) => whyNot(() => Disk.make(scratch, 'tmpfs', 'tmpfs', MIB).remove()),
  },
  {
    name: 'ext4 power failures',
    neededBy: 'power, sectors, limits',
    missing: (scratch) => whyNot(() => cutOnce(scratch, 'ext4')),
  },
  { name: 'xfs power failures', neededBy: 'power', missing: (scratch) => whyNot(() => cutOnce(scratch, 'xfs')) },
  { name: 'libeatmydata', neededBy: 'control runs of power and sectors', missing: () => whyNot(eatMyData) },
  {
    name: 'LD_PRELOAD shims',
    neededBy: 'badsync',
    missing: (scratch) => whyNot(() => compileNative('fail-sync', scratch, 'library')),
  },
  {
    name: 'libfaketime',
    neededBy: 'stall',
    missing: () => (fakeTimeLibrary() ? undefined : 'apt-get install faketime'),
  },
  { name: 'strace', neededBy: 'syscalls', missing: () => whyNot(assertStrace) },
  { name: 'FUSE', neededBy: 'sectors', missing: () => whyNot(assertFuse) },
  { name: 'namespaces', neededBy: 'limits', missing: () => whyNot(inOwnNamespaces) },
  { name: 'blkio cgroup', neededBy: 'limits', missing: () => whyNot(() => new ControlGroup('blkio').remove()) },
  { name: 'memory cgroup', neededBy: 'limits', missing: () => whyNot(() => new ControlGroup('memory').remove()) },
];

/** Tests every prerequisite in a temporary directory. */
export function probe(): { readonly prerequisite: Prerequisite; readonly missing: string | undefined }[] {
  const scratch = mkdtempSync(join(tmpdir(), 'holdfast-probe-'));
  try {
    return PREREQUISITES.map((prerequisite) => ({ prerequisite, missing: prerequisite.missing(scratch) }));
  } finally {
    rmSync(scratch, { recursive: true, force: true });
  }
}

function cutOnce(scratch: string, fileSystem: string): void {
  const disk = Disk.make(scratch, fileSystem, fileSystem, 512 * MIB);
  disk.cutPower();
  disk.remove();
}

function whyNot(operation: () => unknown): string | undefined {
  try {
    operation();
    return undefined;
  } catch (error) {
    const message = error instanceof Error ? error.message : String(error);
    return error instanceof CannotRunError ? message : message.replaceAll(/\s+/g, ' ');
  }
}

/** Returns the kernel and Node versions. */
export function describeMachine(): string {
  return `${runProgram('uname', '-srm').trim()}, Node ${process.versions.node}`;
}
