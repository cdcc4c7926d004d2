import type { MovableStore, StoreContents } from '@holdfast/contract/moving';
import { LogDirectory } from '@holdfast/core/internal/log-tools';
import type { CommandContext } from '../command-context.js';
import { CommandError } from '../command-error.js';
import { EXIT, type ExitCode } from '../exit-code.js';
import { storePlace } from '../source/store-place.js';
import type { Progress } from '../terminal/progress.js';
import { type Comparison, CopyDiffersError, compareStores, total } from './compare.js';
import { type Moved, moveJson, printMove } from './move-text.js';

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

/** Copies a store into another, atomically. */
export async function move(command: MoveCommand, context: CommandContext): Promise<ExitCode> {
  const moved = await withStore(command.from, command, context, (source) =>
    withStore(command.to, command, context, (target) => moveAll(source, target, context)),
  );
  context.progress.clear();
  if (command.json) context.out.jsonLines(moveJson(moved));
  else printMove(moved, context.out);
  await context.out.flush();
  return EXIT.ok;
}

async function withStore<Result>(
  place: string,
  command: MoveCommand,
  context: CommandContext,
  work: (store: MovableStore) => Promise<Result>,
): Promise<Result> {
  const store = await openMovable(place, command, context);
  try {
    return await work(store);
  } finally {
    await store.close();
  }
}

async function moveAll(source: MovableStore, target: MovableStore, context: CommandContext): Promise<Moved> {
  const places = { from: source.location, to: target.location };
  await requireTwo(source, target);
  // Fail before reading the source if the target is unreachable.
  const storeId = await target.storeId();
  return source.readWhole(async (contents): Promise<Moved> => {
    if (storeId === contents.identity.storeId) {
      const found = await target.readWhole((copy) => compareWith(contents, copy, context, 'there'));
      return { ...places, ...found, wasThere: true };
    }
    const shown = withProgress(contents, total(await contents.counts()), context.progress);
    const compared = await target.take(shown, async (copy) => {
      const found = await compareWith(contents, copy, context, 'copy');
      await contents.requireUnchanged();
      return found;
    });
    return { ...places, ...compared, wasThere: false };
  });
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

/** Opens the store for a database URL or a directory. */
async function openMovable(
  place: string,
  { schema, keep }: MoveCommand,
  { progress, now }: CommandContext,
): Promise<MovableStore> {
  const kind = storePlace(place);
  if (kind !== 'postgres' && kind !== 'mysql') return new LogDirectory({ directory: place, keep, progress, now });
  const options = { connectionString: place, ...(schema === undefined ? {} : { schema }) };
  if (kind === 'mysql') {
    const { movableMysqlStore } = await import('@holdfast/store-mysql/internal/moving');
    return movableMysqlStore(options);
  }
  const { movablePostgresStore } = await import('@holdfast/store-postgres/internal/moving');
  return movablePostgresStore(options);
}
