import type { Finding } from '../finding.js';
import { importedPath, type SourceFile } from '../source-file.js';

/** Reports each import that closes a cycle. Type-only imports count, because they make code just as hard to follow. */
export function importCycleFindings(files: readonly SourceFile[]): Finding[] {
  const byModule = new Map(files.map((file) => [moduleOf(file.path), file]));
  const finished = new Set<SourceFile>();
  const findings: Finding[] = [];
  const visit = (file: SourceFile, importers: readonly SourceFile[]): void => {
    if (finished.has(file)) return;
    const chain = [...importers, file];
    for (const { specifier, line } of file.imports) {
      const target = byModule.get(moduleOf(importedPath(file, specifier) ?? ''));
      if (target === undefined) continue;
      if (chain.includes(target)) {
        const cycle = [...chain.slice(chain.indexOf(target)), target].map(({ path }) => path).join(' → ');
        findings.push({ path: file.path, line, message: `closes the import cycle ${cycle}` });
      } else visit(target, chain);
    }
    finished.add(file);
  };
  for (const file of files) visit(file, []);
  return findings;
}

/** An import of `x.js` refers to `x.ts` or `x.tsx`. */
function moduleOf(path: string): string {
  return path.replace(/\.(js|tsx?)$/, '');
}
