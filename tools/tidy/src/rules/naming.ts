import { posix } from 'node:path';
import type { Finding } from '../finding.js';
import type { TextFile } from '../project-files.js';

const buckets = new Set(['utils', 'util', 'helpers', 'helper', 'types', 'misc']);

/** The log stores opaque records, so it must not refer to jobs. */
export function logWordFindings({ path, text }: TextFile): Finding[] {
  if (!path.startsWith('packages/core/src/log-store/log/')) return [];
  return text.split('\n').flatMap((line, index) => {
    const [word] = /\bjobs?\b/i.exec(line) ?? [];
    return word === undefined
      ? []
      : [{ path, line: index + 1, message: `mentions "${word}", but log/ must not know about jobs` }];
  });
}

/** Names such as `utils` attract unrelated code. */
export function bucketNameFindings({ path }: TextFile): Finding[] {
  const folders = posix.dirname(path).split('/');
  const [stem] = posix.basename(path).split('.');
  const bucket = [...folders, stem ?? ''].find((name) => buckets.has(name));
  return bucket === undefined
    ? []
    : [{ path, line: 1, message: `"${bucket}" is a catch-all name; name it after its contents` }];
}
