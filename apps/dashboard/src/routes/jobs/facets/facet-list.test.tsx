import { cleanup, renderHook, screen } from '@testing-library/react';
import userEvent from '@testing-library/user-event';
import { afterEach, expect, it, vi } from 'vitest';
import { useShortcuts } from '../../../keyboard/shortcuts.js';
import { renderInPage } from '../../../testing/render-in-page.js';
import { FacetList } from './facet-list.js';
import { Facets } from './facets.js';

afterEach(cleanup);

const links = () => screen.getAllByRole('link').map((link) => link.textContent.split(' ')[0]);

it('lists the chosen queue and the largest of 300 in their order, and finds any other', async () => {
  const choices = Array.from({ length: 300 }, (_, size) => ({ value: `q${size}`, label: `q${size}`, size }));
  const model = { facet: 'queue', choices, chosen: 'q3', hrefOf: (queue) => `/jobs?queue=${queue}` };
  const { history } = renderInPage(<FacetList model={model} />, '/jobs');
  expect(links()).toEqual(['All', 'q3', 'q294', 'q295', 'q296', 'q297', 'q298', 'q299']);

  await userEvent.click(screen.getByRole('button', { name: '293 more' }));
  expect(links()).toHaveLength(301);
  await userEvent.keyboard('Q123');
  expect(links()).toEqual(['All', 'q123']);
  await userEvent.click(screen.getByRole('link', { name: /q123/ }));
  expect(history.at(-1)).toBe('/jobs?queue=q123');
});

it.each([2, 300])('does not run shortcuts while a name is typed into a menu of %i queues', async (length) => {
  const choices = Array.from({ length }, (_, index) => ({ value: `retail${index}`, label: `retail${index}` }));
  const model = { facet: 'queue', choices, hrefOf: (queue) => `/jobs?queue=${queue}` };
  const retry = vi.fn();
  renderHook(() => useShortcuts({ r: retry }));
  const { history } = renderInPage(<Facets facets={[model]} />, '/jobs');
  await userEvent.click(screen.getByRole('button', { name: 'Any queue' }));
  await userEvent.keyboard('retail1{Enter}');
  expect(retry).not.toHaveBeenCalled();
  expect(history.at(-1)).toBe(length === 2 ? '/jobs' : '/jobs?queue=retail1');
  await userEvent.keyboard('r');
  expect(retry).toHaveBeenCalledOnce();
});
