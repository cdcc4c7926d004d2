import { beforeEach, expect, it } from 'vitest';
import { mountPath } from '../../../mount.js';
import { deleteView, savedViews, saveView } from './saved-views.js';

const KEY = `holdfast.jobViews ${mountPath()}`;
const theirs = { name: 'theirs', search: '?queue=mail' };

beforeEach(() => savedViews.set([]));

/** Simulates another tab, which writes to localStorage without notifying this one. */
const savedElsewhere = (...views: readonly object[]) => window.localStorage.setItem(KEY, JSON.stringify(views));

it('keeps what another tab has saved since this one was opened', () => {
  savedElsewhere(theirs);
  saveView('mine', '?state=dead');
  expect(JSON.parse(window.localStorage.getItem(KEY) ?? '')).toEqual([{ name: 'mine', search: '?state=dead' }, theirs]);
});

it('deletes one view and keeps those saved by another tab', () => {
  saveView('mine', '?state=dead');
  savedElsewhere(...savedViews.get(), theirs);
  deleteView('mine');
  expect(savedViews.get()).toEqual([theirs]);
});
