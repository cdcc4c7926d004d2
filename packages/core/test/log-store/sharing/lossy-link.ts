import { once } from 'node:events';
import { renameSync } from 'node:fs';
import { connect, createServer, type Socket } from 'node:net';
import { join as joinPath } from 'node:path';
import type { LogStore, LogStoreOptions } from '@holdfast/core';
import { join } from './members.js';

export interface LossyLink {
  readonly store: LogStore;
  /** From now on, the owner receives the store's calls, but its responses are lost. */
  loseResponses(): void;
  /** Breaks the connection, as the owner does to a process that misbehaves. */
  cut(): void;
}

/** Opens the directory through a relay between this process and the current owner. Later connections are direct. */
export async function joinThroughRelay(directory: string, options: Partial<LogStoreOptions> = {}): Promise<LossyLink> {
  const path = (name: string) => joinPath(directory, 'processes', name);
  let isLosing = false;
  let toOwner: Socket | undefined;
  const relay = createServer((toStore) => {
    toOwner = connect(path('real'));
    toStore.on('error', () => {}).pipe(toOwner);
    toOwner.on('error', () => {}).on('data', (chunk) => isLosing || toStore.write(chunk));
    toOwner.on('close', () => toStore.destroy());
  });
  await once(relay.listen(path('relay')), 'listening');
  renameSync(path('socket'), path('real'));
  renameSync(path('relay'), path('socket'));
  const store = await join(directory, options);
  renameSync(path('real'), path('socket'));
  relay.close();
  return {
    store,
    loseResponses: () => {
      isLosing = true;
    },
    cut: () => toOwner?.end(),
  };
}
