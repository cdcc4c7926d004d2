import { QueryClient, QueryClientProvider, useQuery } from '@tanstack/react-query';
import { act, cleanup, render, screen } from '@testing-library/react';
import userEvent from '@testing-library/user-event';
import { afterEach, beforeEach, expect, it } from 'vitest';
import { unreachable } from '../api/problem.js';
import { QueryBoundary } from './query-boundary.js';

interface PendingRequest {
  readonly respond: (value: number) => void;
  readonly fail: () => void;
}

let requests: PendingRequest[] = [];
beforeEach(() => {
  requests = [];
});
afterEach(cleanup);

function fetchValue(): Promise<{ serverTimeMs: number; value: number }> {
  return new Promise((resolve, reject) => {
    requests.push({
      respond: (value) => resolve({ serverTimeMs: 0, value }),
      fail: () => reject(unreachable('gone')),
    });
  });
}

function Value() {
  const query = useQuery({ queryKey: ['value'], queryFn: fetchValue, retry: false });
  return (
    <QueryBoundary query={query} loading={<p>loading</p>}>
      {(data) => <p>value {data.value}</p>}
    </QueryBoundary>
  );
}

function show(): void {
  const client = new QueryClient();
  render(
    <QueryClientProvider client={client}>
      <Value />
    </QueryClientProvider>,
  );
}

const last = (): PendingRequest => requests.at(-1) ?? expect.fail('no request was made');

it('keeps showing the error during a retry, then shows the data', async () => {
  show();
  expect(screen.getByText('loading')).toBeDefined();
  await act(async () => last().fail());
  await userEvent.click(await screen.findByRole('button', { name: 'Try again' }));
  expect(requests).toHaveLength(2);
  expect(screen.queryByText('loading')).toBeNull();
  expect(screen.getByText('NO_ANSWER')).toBeDefined();
  await act(async () => last().respond(7));
  expect(await screen.findByText('value 7')).toBeDefined();
  expect(screen.queryByRole('alert')).toBeNull();
});
