import { expect, it, vi } from 'vitest';
import { displayedZone } from '../../settings/time-zone.js';
import { type CommandContext, commandsOf, matching, searchesFor } from './commands.js';

function context(change: Partial<CommandContext> = {}): CommandContext {
  return {
    queues: [{ name: 'receipts' }, { name: 'evil/queue ?#', isPaused: true }],
    views: [{ name: 'VIP that failed', search: '?state=dead&q=payload.vip%3Atrue' }],
    canOperate: true,
    go: vi.fn(),
    openDialog: vi.fn(),
    resume: vi.fn(),
    togglePause: vi.fn(),
    toggleTimeZone: vi.fn(),
    theme: vi.fn(),
    ...change,
  };
}

const run = (commandContext: CommandContext, text: string) => matching(commandsOf(commandContext), text)[0]?.run();

it('navigates to pages, saved views and queues, and escapes their names', () => {
  const commandContext = context();
  run(commandContext, 'dead letters');
  expect(commandContext.go).toHaveBeenLastCalledWith('/dead');
  run(commandContext, 'jobs in evil');
  expect(commandContext.go).toHaveBeenLastCalledWith('/jobs?queue=evil%2Fqueue%20%3F%23');
  run(commandContext, 'vip that');
  expect(commandContext.go).toHaveBeenLastCalledWith('/jobs?state=dead&q=payload.vip%3Atrue');
});

it('pauses an active queue and resumes a paused one', () => {
  const commandContext = context();
  run(commandContext, 'pause receipts');
  expect(commandContext.openDialog).toHaveBeenCalledWith({ kind: 'pause', queue: 'receipts' });
  run(commandContext, 'resume evil');
  expect(commandContext.resume).toHaveBeenCalledWith('evil/queue ?#');
});

it('offers a viewer only read-only commands', () => {
  const labels = commandsOf(context({ canOperate: false })).map(({ label }) => label);
  expect(labels.filter((label) => /pause receipts|cancel waiting|retry/i.test(label))).toEqual([]);
  expect(labels).toContain('Jobs in receipts');
});

it('offers to look up the typed text as a job ID, name or error', () => {
  const go = vi.fn();
  const [, open, named, error] = searchesFor('a "b" c', go);
  open?.run();
  expect(go).toHaveBeenLastCalledWith('/jobs?job=a+%22b%22+c');
  named?.run();
  expect(go).toHaveBeenLastCalledWith('/jobs?name=a+%22b%22+c');
  error?.run();
  expect(go).toHaveBeenLastCalledWith(`/jobs?${new URLSearchParams({ q: 'error:"a \\"b\\" c"' })}`);
});

it.each([
  ['BK-890668', 'k7vqm-1', '/jobs?q=BK-890668'],
  ['order-12345', 'k7vqm-1', '/jobs?q=order-12345'],
  ['dead took:>2s', 'k7vqm-1', '/jobs?q=dead+took%3A%3E2s'],
  ['2027-01-04', undefined, `/jobs?q=2027-01-04&${new URLSearchParams({ tz: displayedZone() })}`],
  ['k7vqm-2f', 'k7vqm-1', '/jobs?job=k7vqm-2f'],
  ['k7vqm-2f', undefined, '/jobs?q=k7vqm-2f'],
])('searches for %s first, unless it is an ID like %s', (text, sampleId, path) => {
  const go = vi.fn();
  searchesFor(text, go, sampleId)[0]?.run();
  expect(go).toHaveBeenCalledWith(path);
});

it.each([
  ['retry all', { state: 'dead' }],
  ['retry receipts', { state: 'dead', queue: 'receipts' }],
])('opens the bulk dialog for "%s"', (text, filter) => {
  const given = context({ queues: text === 'retry all' ? [] : [{ name: 'receipts', hasDeadJobs: true }] });
  run(given, text);
  const target = { action: { kind: 'redrive' }, selection: { filter } };
  expect(given.openDialog).toHaveBeenCalledWith({ kind: 'bulk', target });
});

it('opens the queue whose whole name was typed', () => {
  const given = context({ queues: [{ name: 'tenant-10' }, { name: 'tenant-1' }] });
  matching(commandsOf(given), 'Tenant-1')[0]?.run();
  expect(given.go).toHaveBeenCalledWith('/queue?name=tenant-1');
});
