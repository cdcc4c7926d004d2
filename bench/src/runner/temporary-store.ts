import { rmSync } from 'node:fs';
import { join } from 'node:path';
import type { JobStore } from '@holdfast/contract';
import { openLogStore } from '@holdfast/core';
import { type Database, database } from './databases.js';

export type StoreLocation =
  { readonly kind: 'log'; readonly directory: string } | { readonly kind: Database['kind']; readonly url: string };

export interface TemporaryStore {
  readonly store: JobStore;
  /** Refreshes the query planner's statistics. */
  analyze(): Promise<void>;
  /** Deletes the storage. Close the store first. */
  drop(): Promise<void>;
}

let names = 0;

/** A name for a schema, a directory or a key prefix. */
export function uniqueName(): string {
  return `hf_bench_${process.pid}_${names++}`;
}

export async function openTemporaryStore(location: StoreLocation): Promise<TemporaryStore> {
  const name = uniqueName();
  if (location.kind === 'log') {
    const directory = join(location.directory, name);
    const drop = async () => rmSync(directory, { recursive: true });
    return { store: await openLogStore({ directory }), analyze: async () => {}, drop };
  }
  const server = database(location.kind, location.url);
  return { store: await server.open(name), analyze: () => server.analyze(name), drop: () => server.drop(name) };
}

export async function withTemporaryStore<Result>(
  location: StoreLocation,
  use: (store: JobStore, analyze: TemporaryStore['analyze']) => Promise<Result>,
): Promise<Result> {
  const { store, analyze, drop } = await openTemporaryStore(location);
  try {
    return await use(store, analyze);
  } finally {
    await store.close();
    await drop();
  }
}
