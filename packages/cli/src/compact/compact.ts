import { StoreLockedError } from '@holdfast/contract';
import { RETENTION_NAMESPACE, retentionKey } from '@holdfast/contract/internal';
import { eraseDeletedData, type LogStore } from '@holdfast/core';
import { openLogKeepingFormat } from '@holdfast/core/internal';
import { requireLog } from '@holdfast/core/internal/log-tools';
import type { CommandContext } from '../command-context.js';
import { CommandError } from '../command-error.js';
import { EXIT, type ExitCode } from '../exit-code.js';
import { connectToApplication } from '../source/application-store.js';
import { GUEST_OPTIONS } from '../source/guest-store.js';
import { ownerText } from '../terminal/format.js';

interface CompactCommand {
  readonly name: 'compact';
  readonly directory: string;
  readonly json: boolean;
}

export async function compact({ directory, json }: CompactCommand, { out, err }: CommandContext): Promise<ExitCode> {
  requireLog(directory);
  const { store, isRetentionKnown } = await open(directory);
  const { skippedFiles } = await eraseDeletedData(store).finally(() => store.close());
  if (json) out.jsonLines({ skippedFiles, isRetentionKnown });
  else {
    out.line(`Compacted ${directory}. Backups and snapshots were not changed.`);
    if (skippedFiles.length > 0) out.line('These files may still hold deleted data. Delete them unless you need them:');
    for (const file of skippedFiles) out.line(`  ${file}`);
  }
  if (!isRetentionKnown) {
    err.line('The application has saved no retention, so request ids and finished jobs beyond its limits were kept.');
    err.line('To erase those too, run this command while the application is running.');
  }
  await Promise.all([out.flush(), err.flush()]);
  return skippedFiles.length === 0 ? EXIT.ok : EXIT.damaged;
}

/**
 * The log does not record which jobs exceeded a retention count, so a store that keeps everything would copy them.
 * Without a saved retention there is no alternative, because the defaults could delete what the application keeps.
 */
async function open(directory: string): Promise<{ store: LogStore; isRetentionKnown: boolean }> {
  const connected = await connectToApplication(directory);
  if (connected !== undefined) return { store: connected, isRetentionKnown: true };
  try {
    const guest = await openLogKeepingFormat({ directory, ...GUEST_OPTIONS });
    const { entries } = await guest.entries({ namespace: RETENTION_NAMESPACE, keys: [retentionKey()] });
    if (entries.length === 0) return { store: guest, isRetentionKnown: false };
    await guest.close();
    return { store: await openLogKeepingFormat({ directory, acceptDataLoss: true }), isRetentionKnown: true };
  } catch (cause) {
    if (!(cause instanceof StoreLockedError)) throw cause;
    const owner = ownerText({ certainty: 'sure', pid: cause.holderPid });
    const message = `Cannot compact ${directory}: ${owner} and does not share it.`;
    throw new CommandError(EXIT.rejected, message, 'Call eraseDeletedData() in that process, or stop it first.', {
      cause,
    });
  }
}
