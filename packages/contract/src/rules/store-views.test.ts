import { expect, it } from 'vitest';
import { perStore, storeView } from './store-views.js';

it('replaces only the methods that the store has', () => {
  const view = storeView({ claim: () => 'store' }, { claim: () => 'view', commit: () => 'view' });
  expect([view.claim(), view.commit]).toEqual(['view', undefined]);
});

it('shares state between a store and its nested views, but not with another store', () => {
  const stateOf = perStore(() => ({}));
  const store = {};
  expect(stateOf(storeView(storeView(store, {}), {}))).toBe(stateOf(store));
  expect(stateOf({})).not.toBe(stateOf(store));
});
