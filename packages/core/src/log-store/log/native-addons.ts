import { createRequire } from 'node:module';
import process from 'node:process';
import { codeOf } from './disk/system-error.js';

// The addon is loaded on first use, so a program that never opens a log runs on platforms that it does not support.

/** Locks a byte range without waiting; length 0 means "to the end". Returns `false` if another lock conflicts. */
export type TryLock = (descriptor: number, offset: number, length: number, options: { shared: boolean }) => boolean;

/** @throws Error if the addon cannot be loaded. There is no fallback: two owners would corrupt the log. */
export function loadTryLock(require: NodeJS.Require = createRequire(import.meta.url)): TryLock {
  const problem = runtimeProblem({ shared: false });
  if (problem !== undefined) throw Object.assign(new Error(problem), { code: 'ENOTSUP' });
  try {
    return requireTryLock(require);
  } catch (cause) {
    const reason = (cause instanceof Error ? cause.message : String(cause)).split('\n', 1)[0];
    const message =
      `the file lock addon fs-native-extensions could not be loaded on ${process.platform}-${process.arch} ` +
      `(${reason}). It supports Linux, macOS and Windows on x64 and arm64. Reinstall the dependencies, or use the ` +
      'PostgreSQL or MySQL store.';
    throw Object.assign(new Error(message, { cause }), { code: 'ENOTSUP' });
  }
}

/**
 * Explains why this JavaScript runtime cannot lock a log, or returns `undefined`. A runtime that lacks one of the
 * addon's libuv functions still loads it, and then ends the whole process at the first call.
 *
 * Every lock needs `uv_get_osfhandle`, which Bun has since 1.4.4. A conflict, which is routine in a shared log, also
 * needs `uv_translate_sys_error`, which it has since 1.5. On Windows, Bun has all of libuv.
 */
export function runtimeProblem(
  { shared }: { readonly shared: boolean },
  { platform, versions: { bun, deno } }: Pick<NodeJS.Process, 'platform' | 'versions'> = process,
): string | undefined {
  const oldest = shared ? '1.5' : '1.4.4';
  const isOldBun = bun !== undefined && platform !== 'win32' && bun.localeCompare(oldest, 'en', { numeric: true }) < 0;
  if (deno === undefined && !isOldBun) return undefined;
  return (
    `the log's file locks do not work on ${isOldBun ? `Bun ${bun}` : `Deno ${deno}`}. ` +
    'Run the program on Node or on Bun 1.5 or later, or use the PostgreSQL or MySQL store.'
  );
}

function requireTryLock(require: NodeJS.Require): TryLock {
  try {
    return require('fs-native-extensions').tryLock;
  } catch (error) {
    if (process.platform === 'linux' && codeOf(error) === 'ADDON_NOT_FOUND') return requireLinuxBinary(require);
    throw error;
  }
}

/**
 * On Alpine the package looks for a musl binary, which it does not ship. Its glibc binary works there: musl's loader
 * stands in for `libc.so.6`, and provides each of the few C functions that the binary imports. This bypasses the
 * package's entry point, so its version is pinned and alpine.test.ts checks both the call and the imports.
 */
function requireLinuxBinary(require: NodeJS.Require): TryLock {
  const binding = require(`fs-native-extensions/prebuilds/linux-${process.arch}/fs-native-extensions.node`);
  return (descriptor, offset, length, { shared }) => {
    try {
      binding.tryLock(descriptor, offset, length, !shared);
      return true;
    } catch (error) {
      if (codeOf(error) === 'EAGAIN') return false;
      throw error;
    }
  };
}
