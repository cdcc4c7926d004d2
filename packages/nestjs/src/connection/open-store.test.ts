import { memoryStore, SeededRandom, VirtualClock } from '@holdfast/testing';
import { Logger } from '@nestjs/common';
import { expect, it } from 'vitest';
import { BootStores } from './boot-stores.js';
import { openStore } from './open-store.js';
import { StoreLocation } from './store-location.js';

it('accepts the maximum graceMs, although the default lockWaitMs is derived from it', async () => {
  const opened = memoryStore({ clock: new VirtualClock(), random: new SeededRandom(1) });
  const store = { open: async () => opened };
  const location = new StoreLocation(undefined, BootStores.of({}));
  expect(await openStore({ store, graceMs: 24 * 3_600_000 }, location, new Logger('Holdfast'))).toBe(opened);
});
