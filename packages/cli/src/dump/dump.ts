import { type DumpNotice, dumpLog, InvalidJobIdError, UnknownSegmentError } from '@holdfast/core/internal/log-tools';
import type { CommandContext } from '../command-context.js';
import { CommandError } from '../command-error.js';
import { EXIT, type ExitCode } from '../exit-code.js';
import { ownerText, rangeText } from '../terminal/format.js';

interface DumpCommand {
  readonly name: 'dump';
  readonly directory: string;
  readonly segment: number | undefined;
  readonly fromSeq: number;
  readonly job?: string;
  readonly payload: boolean;
}

const DAMAGE: readonly DumpNotice['type'][] = ['damage', 'damagedHeader', 'missing'];

/** Prints a log as JSON lines, reading it only as fast as the output is consumed. */
export async function dump(command: DumpCommand, { out, err, progress }: CommandContext): Promise<ExitCode> {
  // The progress line may share the terminal with the output.
  const beforeWrite = out.isTerminal ? () => progress.clear() : undefined;
  let isDamaged = false;
  try {
    for (const event of dumpLog({ ...command, progress })) {
      if (event.type === 'line') out.json(event.line);
      else {
        isDamaged ||= DAMAGE.includes(event.type);
        err.line(noticeText(event));
      }
      await out.settle(beforeWrite);
      if (out.gone) break;
    }
  } catch (error) {
    throw usageError(error) ?? error;
  }
  progress.clear();
  await out.flush();
  return isDamaged ? EXIT.damaged : EXIT.ok;
}

function noticeText(notice: DumpNotice): string {
  switch (notice.type) {
    case 'damage': {
      const { file, offset, bytes, problem } = notice;
      const extent = `${file} is damaged up to byte ${offset + bytes}, in data that was already durable`;
      return `${file}, byte ${offset}: ${problem}. ${extent}.`;
    }
    case 'torn': {
      const { file, offset, bytes, problem, owner } = notice;
      const outlook =
        owner === undefined ? 'Opening the store will truncate them' : `${ownerText(owner)} and may be writing it`;
      return `${file}, byte ${offset}: ${problem}. The last ${bytes} bytes are an incomplete write. ${outlook}.`;
    }
    case 'damagedHeader':
      return `${notice.file}: ${notice.problem}.`;
    case 'missing': {
      const { first, last } = notice;
      return `Segment ${last === undefined ? `${first} (and any after it)` : rangeText(first, last)} is missing.`;
    }
    case 'jobNotFound':
      return `No record of job ${notice.job} was found. Compaction removes the records of deleted jobs.`;
  }
}

function usageError(error: unknown): CommandError | undefined {
  if (error instanceof UnknownSegmentError) {
    const [first] = error.available;
    const range = first === undefined ? 'none' : rangeText(first, error.available.at(-1) ?? first);
    return new CommandError(EXIT.usage, error.message, `Available segments: ${range}.`);
  }
  if (error instanceof InvalidJobIdError) {
    const nextStep = `Its job ids start with ${error.tag}-. You can also give the job's number in the log.`;
    return new CommandError(EXIT.usage, `--job ${error.message}`, nextStep);
  }
  return undefined;
}
