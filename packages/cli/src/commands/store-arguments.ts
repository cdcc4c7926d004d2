import type { CommandUnknownOpts } from '@commander-js/extra-typings';
import { chooseDirectory, storePlace } from '../source/store-place.js';
import type { Output } from '../terminal/output.js';
import { parseDirectory, parseStore } from './values.js';

/** Runs before every action. It chooses the directories that the arguments name, and warns of an unused --schema. */
export async function resolveStoreArguments(command: CommandUnknownOpts, err: Output): Promise<void> {
  let hasDatabase = false;
  for (const [index, { parseArg }] of command.registeredArguments.entries()) {
    const word = command.args[index];
    if (word === undefined || (parseArg !== parseStore && parseArg !== parseDirectory)) continue;
    if (storePlace(word) === 'directory') command.processedArgs[index] = await chooseDirectory(word, err);
    else hasDatabase = true;
  }
  // `serve` rejects the flag.
  if (!hasDatabase && command.getOptionValue('schema') !== undefined && command.name() !== 'serve')
    err.line('--schema is ignored, because it applies only to a database URL.', 'warning');
  // An unwritable terminal must not stop the command.
  await err.flush().catch(() => {});
}
