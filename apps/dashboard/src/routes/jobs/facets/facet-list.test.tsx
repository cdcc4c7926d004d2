import { cleanup, screen } from '@testing-library/react';
import userEvent from '@testing-library/user-event';
import { afterEach, expect, it } from 'vitest';
import { renderInPage } from '../../../testing/render-in-page.js';
import { FacetList } from './facet-list.js';

afterEach(cleanup);

const links = () => screen.getAllByRole('link').map((link) => link.textContent.split(' ')[0]);

it('lists the chosen queue and the largest of 300 in their order, and finds any other', async () => {
  const choices = Array.from({ length: 300 }, (_, count) => ({ value: `q${count}`, label: `q${count}`, count }));
  const model = { facet: 'queue', choices, chosen: 'q3', hrefOf: (queue) => `/jobs?queue=${queue}` };
  const { history } = renderInPage(<FacetList model={model} />, '/jobs');
  expect(links()).toEqual(['All', 'q3', 'q294', 'q295', 'q296', 'q297', 'q298', 'q299']);

  await userEvent.click(screen.getByRole('button', { name: '293 more' }));
  expect(links()).toHaveLength(301);
  await userEvent.type(screen.getByRole('textbox', { name: 'Find a queue' }), 'Q123');
  expect(links()).toEqual(['All', 'q123']);
  await userEvent.click(screen.getByRole('link', { name: /q123/ }));
  expect(history.at(-1)).toBe('/jobs?queue=q123');
});
