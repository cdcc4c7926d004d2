import type { Finding } from '../finding.js';
import { isTest, type TextFile } from '../project-files.js';

const MAX_LINES = 600;

/** Unlike Biome's noExcessiveLinesPerFile, this counts comments and template literals. Tests are exempt. */
export function fileSizeFindings({ path, text }: TextFile): Finding[] {
  const lines = text.trimEnd().split('\n').length;
  if (lines <= MAX_LINES || isTest(path)) return [];
  const message = `has ${lines} lines, more than ${MAX_LINES}; split it by responsibility`;
  return [{ path, line: MAX_LINES + 1, message }];
}
