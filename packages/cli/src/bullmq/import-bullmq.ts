import type { JobStore } from '@holdfast/contract';
import type { CommandContext } from '../command-context.js';
import { CommandError } from '../command-error.js';
import { EXIT, type ExitCode } from '../exit-code.js';
import { commandUser, operatorOn } from '../operator-actions.js';
import { runOnStore, type StoreCommand } from '../source/run-on-store.js';
import { IMPORT_REASON, ImportPass } from './import-pass.js';
import { type BullmqReport, reportLines } from './import-report.js';
import { RedisConnection } from './redis-connection.js';
import { findQueues, type SourceQueue } from './source-queue.js';

interface ImportBullmqCommand extends StoreCommand<'import-bullmq'> {
  readonly url: string;
  readonly prefix: string;
  /** Default: all queues. */
  readonly queue?: readonly string[];
  readonly dryRun: boolean;
}

export async function importBullmq(command: ImportBullmqCommand, context: CommandContext): Promise<ExitCode> {
  const redis = new RedisConnection(command.url);
  try {
    const sources = selectQueues(await findQueues(redis, command.prefix), command);
    await requireNoLocks(sources);
    return await runOnStore(command, command.dryRun ? 'read' : 'write', context, async (store) => {
      const preview = await new ImportPass(store, context, { dryRun: true }).run(sources);
      const report = command.dryRun ? preview : await write(sources, store, context);
      context.progress.clear();
      if (command.json) context.out.jsonLines(report);
      else for (const line of reportLines(report)) context.out.line(line);
      return report.leftBehind > 0 ? EXIT.damaged : EXIT.ok;
    });
  } finally {
    redis.close();
  }
}

async function write(sources: SourceQueue[], store: JobStore, context: CommandContext): Promise<BullmqReport> {
  // A BullMQ worker that was idle at first may have taken a job since.
  await requireNoLocks(sources);
  const { activity } = operatorOn(store, context);
  const pass = new ImportPass(store, context, { dryRun: false });
  const target = sources.length === 1 ? { queue: sources[0]!.name } : {};
  const details = () => ({ outcome: { matched: pass.report.imported, done: pass.report.imported, skipped: {} } });
  const begun = await activity.begin(commandUser(context, IMPORT_REASON), 'import', target);
  return activity.execute(begun, () => pass.run(sources), details, details);
}

function selectQueues(found: SourceQueue[], { prefix, queue: wanted }: ImportBullmqCommand): SourceQueue[] {
  if (found.length === 0) {
    const nextStep = 'Check --prefix and the database number in the URL.';
    throw new CommandError(EXIT.usage, `Redis has no BullMQ queue with the prefix "${prefix}".`, nextStep);
  }
  const names = found.map(({ name }) => name);
  const unknown = wanted?.find((name) => !names.includes(name));
  if (unknown !== undefined) {
    throw new CommandError(EXIT.usage, `Redis has no queue "${unknown}".`, `Choose from: ${names.join(', ')}`);
  }
  return found.filter(({ name }) => wanted?.includes(name) ?? true);
}

async function requireNoLocks(sources: readonly SourceQueue[]): Promise<void> {
  for (const source of sources) {
    const id = await source.lockedJob();
    if (id === undefined) continue;
    const nextStep = 'Nothing was changed. Stop the BullMQ workers. The locks of a killed one last 30 s by default.';
    throw new CommandError(EXIT.rejected, `A BullMQ worker is running job ${id} of "${source.name}".`, nextStep);
  }
}
