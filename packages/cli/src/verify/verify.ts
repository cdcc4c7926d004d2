import { type VerifyReport, verifyLog } from '@holdfast/core/internal/log-tools';
import type { CommandContext } from '../command-context.js';
import { EXIT, type ExitCode } from '../exit-code.js';
import { printVerification } from './verification-text.js';

interface VerifyCommand {
  readonly name: 'verify';
  readonly directory: string;
  readonly json: boolean;
}

export const VERDICT_CODES: Readonly<Record<VerifyReport['verdict']['kind'], ExitCode>> = {
  clean: EXIT.ok,
  unclosed: EXIT.ok,
  torn: EXIT.ok,
  damaged: EXIT.damaged,
  unknownFormat: EXIT.unknownFormat,
};

export async function verify({ directory, json }: VerifyCommand, { out, progress }: CommandContext): Promise<ExitCode> {
  const result = verifyLog({ directory, progress });
  progress.clear();
  if (json) out.jsonLines(result.report);
  else printVerification(result, out);
  await out.flush();
  return VERDICT_CODES[result.report.verdict.kind];
}
