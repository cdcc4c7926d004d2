import { existsSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { StoreSealedError } from '@holdfast/contract';
import type { MovableStore, MoveInterruptedError, StoreContents } from '@holdfast/contract/moving';
import type { CommandContext } from '../command-context.js';
import { CommandError, hasCode } from '../command-error.js';
import { EXIT, type ExitCode } from '../exit-code.js';
import { storePlace } from '../source/store-place.js';
import type { Progress } from '../terminal/progress.js';
import { type Comparison, CopyDiffersError, compareStores, total } from './compare.js';
import { type Moved, moveJson, printMove } from './move-text.js';
import { withMovable } from './open-movable.js';

interface MoveCommand {
  readonly name: 'move';
  /** `from` and `to` are each a directory or a database URL. */
  readonly from: string;
  readonly to: string;
  /** The database schema. */
  readonly schema?: string;
  /** How many completed and cancelled jobs to copy per queue from a log. `undefined` means all. */
  readonly keep: number | undefined;
  readonly json: boolean;
}

interface Move {
  readonly source: MovableStore;
  readonly target: MovableStore;
  /** The target, as the seal names it. */
  readonly sealTarget: string;
}

const BACKUP_WARNING =
  'The continuous backup of the log is not sealed. A process that restores it runs the moved jobs again, so delete it ' +
  'when you no longer need it.';
/** MySQL records no more of a seal's target. */
const TARGET_CHARACTERS_MAX = 255;

/** Copies a store into another, atomically, and seals the source. */
export async function move(command: MoveCommand, context: CommandContext): Promise<ExitCode> {
  const moved = await withMovable(command.from, command, context, (source) =>
    withMovable(command.to, command, context, (target) => {
      const location = storePlace(command.to) === 'directory' ? resolve(command.to) : target.location;
      return moveAll({ source, target, sealTarget: [...location].slice(0, TARGET_CHARACTERS_MAX).join('') }, context);
    }),
  );
  context.progress.clear();
  if (command.json) context.out.jsonLines(moveJson(moved));
  else printMove(moved, context.out);
  if (storePlace(command.from) === 'directory' && existsSync(join(command.from, 'backup')))
    context.err.line(BACKUP_WARNING, 'warning');
  await Promise.all([context.out.flush(), context.err.flush()]);
  return EXIT.ok;
}

/**
 * The source is sealed after the copy has been verified and before it is committed. Wherever the process is killed, at
 * most one of the stores can therefore run the jobs, and one that is killed while it copies has changed nothing.
 */
export async function moveAll({ source, target, sealTarget }: Move, context: CommandContext): Promise<Moved> {
  const places = { from: source.location, to: target.location };
  await requireTwo(source, target);
  // Fail before reading the source if the target is unreachable.
  const storeId = await target.storeId();
  await requireUnsealed(target);
  let sealedId: string | undefined;
  try {
    return await source.readWhole(async (contents, seal): Promise<Moved> => {
      const sealSource = async () => {
        await contents.requireUnchanged();
        await seal({ target: sealTarget, atMs: context.now() });
      };
      if (storeId === contents.identity.storeId) {
        const found = await target.readWhole((copy) => compareWith(contents, copy, context, 'there'));
        await sealSource();
        return { ...places, ...found, wasThere: true };
      }
      const earlier = await source.readSeal();
      if (earlier !== undefined && earlier.target !== sealTarget) throw new StoreSealedError(source.location, earlier);
      const shown = withProgress(contents, total(await contents.counts()), context.progress);
      const compared = await target.take(shown, async (copy) => {
        const found = await compareWith(contents, copy, context, 'copy');
        if (earlier === undefined) sealedId = contents.identity.storeId;
        await sealSource();
        return found;
      });
      return { ...places, ...compared, wasThere: false };
    });
  } catch (error) {
    if (sealedId !== undefined) await undoSeal(source, target, sealedId, error);
    throw error;
  }
}

/**
 * Removes the seal of a move that has failed, if the target certainly lacks the copy.
 * @throws CommandError if the seal stays
 */
async function undoSeal(source: MovableStore, target: MovableStore, storeId: string, failure: unknown): Promise<void> {
  // A commit whose response was lost can still take effect.
  const isUncertain =
    hasCode<MoveInterruptedError>(failure, 'MOVE_INTERRUPTED') && failure.location === target.location;
  try {
    if (!isUncertain && (await target.storeId()) !== storeId) return void (await source.unseal());
  } catch {
    // The first failure is the one to report.
  }
  if ((await source.readSeal().catch(() => undefined)) === undefined) return;
  throw new CommandError(
    EXIT.unreadable,
    failure instanceof Error ? failure.message : String(failure),
    `${source.location} stays sealed, because the target may have its jobs. Run the move again to finish it.`,
    { cause: failure },
  );
}

/** A move back must not end with two sealed stores, or revive a copy whose jobs have since run elsewhere. */
async function requireUnsealed(target: MovableStore): Promise<void> {
  const seal = await target.readSeal();
  if (seal === undefined) return;
  throw new CommandError(
    EXIT.rejected,
    new StoreSealedError(target.location, seal).problem,
    'A move cannot update an old copy. Delete it first, or choose a new directory or schema.',
  );
}

/** Without this check, a store would match itself and be reported as already moved. */
async function requireTwo(source: MovableStore, target: MovableStore): Promise<void> {
  if ((await target.place()) !== (await source.place())) return;
  throw new CommandError(
    EXIT.rejected,
    `${source.location} and ${target.location} are the same store.`,
    'Choose another target. --schema applies to both sides, so move via a directory to change the schema.',
  );
}

async function compareWith(
  source: StoreContents,
  copy: StoreContents,
  { progress, now }: CommandContext,
  what: 'copy' | 'there',
): Promise<Comparison> {
  const all = total(await source.counts());
  try {
    if (what === 'there' && copy.identity.nextNumber < source.identity.nextNumber) {
      throw new CopyDiffersError('The source has assigned ids that the copy would assign again.');
    }
    return await compareStores(source, copy, now(), (jobs) => progress.reportCount('Comparing', jobs, all));
  } catch (error) {
    if (!(error instanceof CopyDiffersError)) throw error;
    const cause = { cause: error };
    if (what === 'copy') throw new CommandError(EXIT.damaged, error.message, 'The copy was discarded.', cause);
    throw new CommandError(
      EXIT.rejected,
      `The target already contains this store, but it differs from the source. ${error.message}`,
      'Nothing was changed. If the application uses the target, the move is done. Otherwise choose another target.',
      cause,
    );
  }
}

/** Wraps a store so that reading its jobs reports copy progress. */
function withProgress(contents: StoreContents, all: number, progress: Progress): StoreContents {
  return {
    identity: contents.identity,
    counts: () => contents.counts(),
    queues: () => contents.queues(),
    keys: () => contents.keys(),
    requests: () => contents.requests(),
    ...(contents.entries && { entries: contents.entries.bind(contents) }),
    ...(contents.limitUsage && { limitUsage: contents.limitUsage.bind(contents) }),
    requireUnchanged: () => contents.requireUnchanged(),
    async *jobs() {
      let done = 0;
      for await (const jobs of contents.jobs()) {
        yield jobs;
        for (const _ of jobs) progress.reportCount('Copying', ++done, all);
      }
    },
  };
}
