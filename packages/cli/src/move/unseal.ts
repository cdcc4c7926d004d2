import type { CommandContext } from '../command-context.js';
import { EXIT, type ExitCode } from '../exit-code.js';
import type { StoreCommand } from '../source/run-on-store.js';
import { withMovable } from './open-movable.js';

/** Lets the source of a move be used again. */
export async function unseal(command: StoreCommand<'unseal'>, context: CommandContext): Promise<ExitCode> {
  const { out } = context;
  await withMovable(command.store, command, context, async (store) => {
    const { target } = (await store.readSeal()) ?? {};
    const wasSealed = await store.unseal();
    if (command.json) out.jsonLines({ wasSealed, target });
    else if (!wasSealed) out.line(`${store.location} is not sealed. Nothing was changed.`);
    else {
      out.line(`Unsealed ${store.location}. It has the jobs that it had at the time of the move.`, 'good');
      out.line(`Stop using ${target ?? 'the target of the move'}, or both stores will run those jobs.`, 'warning');
    }
  });
  await out.flush();
  return EXIT.ok;
}
