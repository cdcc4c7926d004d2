import { periodOf } from '@holdfast/contract/internal/filter';
import { backupAddress, requireLastingTarget, restoreLog } from '@holdfast/core/internal/log-tools';
import type { CommandContext } from '../command-context.js';
import { invalidValue } from '../commands/values.js';
import { EXIT, type ExitCode } from '../exit-code.js';
import { bytesText, counted } from '../terminal/format.js';

interface RestoreCommand {
  readonly name: 'restore';
  readonly from: string;
  readonly directory: string;
  readonly at?: string;
  readonly json: boolean;
}

export async function restore(
  { from, directory, at, json }: RestoreCommand,
  { out, progress, now }: CommandContext,
): Promise<ExitCode> {
  requireLastingTarget(directory);
  const report = await restoreLog({
    address: backupAddress('<from>', from),
    directory,
    atMs: at === undefined ? undefined : instantOf(at, now()),
    onProgress: (doneBytes, allBytes) => progress.report('Restoring', doneBytes, allBytes),
  });
  progress.clear();
  if (json) out.jsonLines({ ...report, directory });
  else {
    const size = `${counted(report.segments, 'segment')}, ${bytesText(report.bytes)}`;
    out.line(`Restored the log as of ${new Date(report.atMs).toISOString()} in ${directory}: ${size}.`);
    out.line('Jobs that were enqueued later are missing, and jobs that finished later will run again.');
  }
  await out.flush();
  return EXIT.ok;
}

function instantOf(text: string, nowMs: number): number {
  const period = periodOf(text.trim(), nowMs, Intl.DateTimeFormat().resolvedOptions().timeZone);
  if (period === undefined) throw invalidValue('--at', 'a date or time, such as 2027-01-15T09:30Z', text);
  return period.fromMs;
}
