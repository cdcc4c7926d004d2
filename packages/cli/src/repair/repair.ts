import { repairLog } from '@holdfast/core/internal/log-tools';
import type { CommandContext } from '../command-context.js';
import { EXIT, type ExitCode } from '../exit-code.js';
import { visibleJsonLines } from '../terminal/visible-text.js';
import { printRepair } from './repair-text.js';

interface RepairCommand {
  readonly name: 'repair';
  readonly directory: string;
  readonly target: string;
  readonly dryRun: boolean;
  readonly json: boolean;
}

export async function repair(
  { directory, target, dryRun, json }: RepairCommand,
  { out, progress, now }: CommandContext,
): Promise<ExitCode> {
  const result = repairLog({ directory, target, dryRun, progress, now, formatReport: visibleJsonLines });
  progress.clear();
  if (json) out.jsonLines(result.report);
  else printRepair(result, out);
  await out.flush();
  return result.report.nothingLost ? EXIT.ok : EXIT.damaged;
}
