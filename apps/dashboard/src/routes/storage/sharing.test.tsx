import type { SharingProcess, SharingReport } from '@holdfast/contract';
import { cleanup, render, screen, within } from '@testing-library/react';
import { afterEach, expect, it } from 'vitest';
import { Sharing, UnresponsiveBanner } from './sharing.js';

afterEach(cleanup);

function processOf(pid: number, fields: Partial<SharingProcess> = {}): SharingProcess {
  return { id: `${pid}-a`, pid, host: 'web', role: 'connected', sinceMs: Date.now() - 150_000, leases: 0, ...fields };
}

const OWNER = processOf(10, { role: 'owner', leases: 3 });

function show(processes: SharingReport['processes'], takeovers: SharingReport['takeovers'] = []): HTMLElement {
  const report = { processes, takeovers };
  return render(
    <>
      <UnresponsiveBanner report={report} />
      <Sharing report={report} />
    </>,
  ).container;
}

function rowsOf(name: string): (string | null)[][] {
  const [, ...rows] = within(screen.getByRole('table', { name })).getAllByRole<HTMLTableRowElement>('row');
  return rows.map(({ cells }) => [...cells].map(({ textContent }) => textContent));
}

it('shows nothing for a process that was always alone', () => {
  expect(show([OWNER]).innerHTML).toBe('');
});

it('lists each process with its role and its running jobs', () => {
  show([OWNER, processOf(11, { leases: 1200 }), processOf(12, { role: 'tool' })]);
  expect(rowsOf('Processes')).toEqual([
    ['web:10', 'Owner', '2 min', '3'],
    ['web:11', 'Connected', '2 min', '1,200'],
    ['web:12', 'Tool', '2 min', '0'],
  ]);
  expect(screen.queryByRole('alert')).toBeNull();
  expect(screen.queryByRole('table', { name: 'Takeovers' })).toBeNull();
});

it('lists the takeovers even if only one process is left', () => {
  const [first, second] = [processOf(8), processOf(9)];
  show(
    [OWNER],
    [
      { atMs: Date.now() - 90_000, from: second, to: OWNER, cause: 'crashed', tookMs: 240 },
      { atMs: Date.now() - 9_000_000, from: first, to: second, cause: 'closed', tookMs: 1500 },
    ],
  );
  expect(rowsOf('Takeovers')).toEqual([
    ['1 min ago', 'web:9', 'web:10', '240 ms', 'Crash'],
    ['2 h ago', 'web:8', 'web:9', '1.5 s', 'Shutdown'],
  ]);
});

it('names an unresponsive process in an alert and marks its row', () => {
  show([OWNER, processOf(11, { leases: 2, unresponsiveMs: 7400 })]);
  expect(screen.getByRole('alert').textContent).toMatch(/^Process web:11 is not responding.*2 running jobs\.$/);
  expect(rowsOf('Processes').map(([name]) => name)).toEqual(['web:10', 'web:11No response for 7 s']);
});

it('counts several unresponsive processes in one alert', () => {
  show([OWNER, processOf(11, { unresponsiveMs: 1000 }), processOf(12, { unresponsiveMs: 1000 })]);
  expect(screen.getByRole('alert').textContent).toMatch(/^2 processes are not responding.*is blocked\.$/);
});
