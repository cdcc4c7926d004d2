import { snapshotLog } from '@holdfast/core/internal/log-tools';
import type { CommandContext } from '../command-context.js';
import { EXIT, type ExitCode } from '../exit-code.js';
import { counted } from '../terminal/format.js';

interface SnapshotCommand {
  readonly name: 'snapshot';
  readonly directory: string;
  readonly target: string;
  readonly json: boolean;
}

export async function snapshot(
  { directory, target, json }: SnapshotCommand,
  { out, progress, now }: CommandContext,
): Promise<ExitCode> {
  const report = snapshotLog({ directory, target, progress, now });
  progress.clear();
  if (json) out.jsonLines({ ...report, source: directory });
  else {
    const size = `${counted(report.segments, 'segment')}, ${counted(report.bytes, 'byte')}`;
    out.line(`Created a snapshot of ${directory} in ${target}: ${size}.`);
    out.line('The snapshot will not reuse any id or token that the original store assigns in its next 1,000 opens.');
  }
  await out.flush();
  return EXIT.ok;
}
