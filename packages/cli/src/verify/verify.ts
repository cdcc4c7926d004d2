import { verifyLog } from '@holdfast/core/internal/log-tools';
import type { CommandContext } from '../command-context.js';
import type { ExitCode } from '../exit-code.js';
import { VERDICT_CODES } from './verdict.js';
import { printVerification } from './verification-text.js';

interface VerifyCommand {
  readonly name: 'verify';
  readonly directory: string;
  readonly json: boolean;
}

export async function verify({ directory, json }: VerifyCommand, { out, progress }: CommandContext): Promise<ExitCode> {
  const result = verifyLog({ directory, progress });
  progress.clear();
  if (json) out.jsonLines(result.report);
  else printVerification(result, out);
  await out.flush();
  return VERDICT_CODES[result.report.verdict.kind];
}
