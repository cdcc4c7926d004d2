import type { Finding } from '../finding.js';
import type { SizeException } from '../size-exceptions.js';
import { isTest, type SourceFile } from '../source-file.js';

export const fileLinesMax = 400;
export const functionLinesMax = 60;

/** Finds files and functions that exceed the size limits. Tests are exempt. */
export function sizeFindings(file: SourceFile, exceptions: readonly SizeException[]): Finding[] {
  if (isTest(file.path)) return [];
  const allowed = (functionName: string | undefined, usual: number) =>
    exceptions.find((exception) => exception.path === file.path && exception.functionName === functionName)?.linesMax ??
    usual;
  const findings: Finding[] = [];
  const fileMax = allowed(undefined, fileLinesMax);
  if (file.lines > fileMax) {
    const message = `has ${file.lines} lines, more than ${fileMax}; split it by responsibility`;
    findings.push({ path: file.path, line: fileMax + 1, message });
  }
  for (const { name, line, lines } of file.functions) {
    const functionMax = allowed(name, functionLinesMax);
    if (lines > functionMax) {
      findings.push({ path: file.path, line, message: `${name} has ${lines} lines, more than ${functionMax}` });
    }
  }
  return findings;
}

/** Returns the exceptions whose file or function is now within the normal limit. */
export function staleSizeExceptions(
  files: readonly SourceFile[],
  exceptions: readonly SizeException[],
): readonly SizeException[] {
  return exceptions.filter(({ path, functionName }) => {
    const file = files.find((candidate) => candidate.path === path);
    if (file === undefined) return true;
    if (functionName === undefined) return file.lines <= fileLinesMax;
    return !file.functions.some(({ name, lines }) => name === functionName && lines > functionLinesMax);
  });
}
