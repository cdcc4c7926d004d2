import { cpSync, mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { basename, join } from 'node:path';
import type { RetentionOptions } from '@holdfast/contract';
import { type LogStore, openLogStore } from '@holdfast/core';
import { exerciseJobStore } from '@holdfast/testing/conformance';
import { describe } from 'vitest';

/** Opens a directory twice. The first store owns the log, and the second, which is tested, uses the socket. */
class ConnectedStoreHarness {
  readonly #root = mkdtempSync(join(tmpdir(), 'holdfast-connected-'));
  readonly #retention: RetentionOptions;
  #directory = join(this.#root, 'log');
  /** The connected store first, so that it does not take over while they are being closed. */
  #stores: LogStore[] = [];

  constructor(retention: RetentionOptions) {
    this.#retention = retention;
  }

  async open(): Promise<LogStore> {
    const options = { directory: this.#directory, shared: true, retention: this.#retention, diskReserveBytes: 0 };
    const owner = await openLogStore(options);
    const connected = await openLogStore(options);
    this.#stores = [connected, owner];
    return connected;
  }

  /** With `killed`, continues on a copy of the open log, which is what killing both processes would leave. */
  async reopen(how: 'closed' | 'killed'): Promise<LogStore> {
    if (how === 'killed') {
      const copy = `${this.#directory}+`;
      cpSync(this.#directory, copy, { recursive: true, filter: (path) => basename(path) !== 'processes' });
      this.#directory = copy;
    }
    await this.#closeStores();
    return this.open();
  }

  async close(): Promise<void> {
    await this.#closeStores();
    rmSync(this.#root, { recursive: true, force: true });
  }

  async #closeStores(): Promise<void> {
    for (const store of this.#stores) await store.close();
  }
}

// The suite waits in real time, so its tests run concurrently, each in its own directory.
describe.concurrent('a shared directory', () =>
  exerciseJobStore({
    name: 'the log store through a connection to its owner',
    timeoutMs: 60_000,
    async open({ retention }) {
      const harness = new ConnectedStoreHarness(retention);
      const store = await harness.open();
      return { store, heedsRetention: true, close: () => harness.close(), reopen: (how) => harness.reopen(how) };
    },
  }));
