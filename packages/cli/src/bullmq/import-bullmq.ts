import type { JobStore } from '@holdfast/contract';
import { judgeQueueName } from '@holdfast/core/internal/operator';
import type { CommandContext } from '../command-context.js';
import { CommandError } from '../command-error.js';
import { EXIT, type ExitCode } from '../exit-code.js';
import { commandUser, operatorOn } from '../operator-actions.js';
import { runOnStore, type StoreCommand } from '../source/run-on-store.js';
import { IMPORT_REASON, ImportPass, isValidTarget } from './import-pass.js';
import { type BullmqReport, reportLines } from './import-report.js';
import { RedisConnection } from './redis-connection.js';
import { findQueues, type SourceQueue } from './source-queue.js';

interface ImportBullmqCommand extends StoreCommand<'import-bullmq'> {
  readonly url: string;
  readonly prefix: string;
  /** Each is `name` or `name=target`. Default: all queues. */
  readonly queue?: readonly string[];
  readonly dryRun: boolean;
}

export async function importBullmq(command: ImportBullmqCommand, context: CommandContext): Promise<ExitCode> {
  const redis = new RedisConnection(command.url);
  try {
    const found = await findQueues(redis, command.prefix);
    const targets = selectTargets(found, command);
    const sources = found.filter(({ name }) => targets.has(name));
    await requireNoLocks(sources);
    return await runOnStore(command, command.dryRun ? 'read' : 'write', context, async (store) => {
      await requireValidTargets(store, targets);
      const preview = await new ImportPass(store, context, { dryRun: true }).run(sources, targets);
      const report = command.dryRun ? preview : await write(sources, targets, store, context);
      context.progress.clear();
      if (command.json) context.out.jsonLines(report);
      else for (const line of reportLines(report)) context.out.line(line);
      return report.leftBehind > 0 ? EXIT.damaged : EXIT.ok;
    });
  } finally {
    redis.close();
  }
}

async function write(
  sources: SourceQueue[],
  targets: ReadonlyMap<string, string>,
  store: JobStore,
  context: CommandContext,
): Promise<BullmqReport> {
  // A BullMQ worker that was idle at first may have taken a job since.
  await requireNoLocks(sources);
  const { activity } = await operatorOn(store, context);
  const pass = new ImportPass(store, context, { dryRun: false });
  const target = sources.length === 1 ? { queue: targets.get(sources[0]!.name)! } : {};
  const details = () => ({ outcome: { matched: pass.report.imported, done: pass.report.imported, skipped: {} } });
  const begun = await activity.begin(commandUser(context, IMPORT_REASON), 'import', target);
  return activity.execute(begun, () => pass.run(sources, targets), details, details);
}

/** Maps the name of each selected queue to the queue that receives its jobs. */
function selectTargets(found: SourceQueue[], { prefix, queue: wanted }: ImportBullmqCommand): Map<string, string> {
  if (found.length === 0) {
    const nextStep = 'Check --prefix and the database number in the URL.';
    throw new CommandError(EXIT.usage, `Redis has no BullMQ queue with the prefix "${prefix}".`, nextStep);
  }
  const names = found.map(({ name }) => name);
  const targets = new Map<string, string>();
  for (const value of wanted ?? names) {
    // A name in BullMQ may contain "=". The names are sorted, so the last match is the longest.
    const name = names.findLast((one) => `${value}=`.startsWith(`${one}=`));
    if (name === undefined) {
      throw new CommandError(EXIT.usage, `Redis has no queue "${value}".`, `Choose from: ${names.join(', ')}`);
    }
    const target = value === name ? name : value.slice(name.length + 1);
    if (target !== name && !isValidTarget(target)) {
      const nextStep = 'After "=", give the queueName that your application registers.';
      throw new CommandError(EXIT.usage, `The queue name "${target}" is invalid or reserved.`, nextStep);
    }
    if ((targets.get(name) ?? target) !== target) {
      throw new CommandError(EXIT.usage, `--queue gives "${name}" two targets.`, 'Name each queue once.');
    }
    targets.set(name, target);
  }
  return targets;
}

/** A name that no store accepts is left to the import, which reports each of its jobs. */
async function requireValidTargets(store: JobStore, targets: ReadonlyMap<string, string>): Promise<void> {
  for (const [name, target] of targets) {
    const verdict = isValidTarget(target) ? await judgeQueueName(store, target) : undefined;
    if (verdict?.kind !== 'invalid') continue;
    const nextStep = `Nothing was changed. To choose another name, use --queue "${name}=<name>".`;
    throw new CommandError(EXIT.usage, verdict.detail, nextStep);
  }
}

async function requireNoLocks(sources: readonly SourceQueue[]): Promise<void> {
  for (const source of sources) {
    const id = await source.lockedJob();
    if (id === undefined) continue;
    const nextStep = 'Nothing was changed. Stop the BullMQ workers. The locks of a killed one last 30 s by default.';
    throw new CommandError(EXIT.rejected, `A BullMQ worker is running job ${id} of "${source.name}".`, nextStep);
  }
}
