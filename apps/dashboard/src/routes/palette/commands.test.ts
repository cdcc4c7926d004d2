import type { QueueSummary } from '@holdfast/contract';
import { expect, it, vi } from 'vitest';
import { type CommandDoors, commandsOf, matching, searchesFor } from './commands.js';

const queue = (name: string, more: Partial<QueueSummary> = {}) =>
  ({ name, counts: { dead: 0 }, ...more }) as QueueSummary;

function doors(change: Partial<CommandDoors> = {}): CommandDoors {
  return {
    queues: [queue('receipts'), queue('evil/queue ?#', { paused: { sinceMs: 0, actor: 'ada' } })],
    views: [{ name: 'VIP that failed', search: '?state=dead&q=payload.vip%3Atrue' }],
    mayAct: true,
    planned: true,
    go: vi.fn(),
    ask: vi.fn(),
    redrive: vi.fn(),
    resume: vi.fn(),
    togglePause: vi.fn(),
    toggleTimeZone: vi.fn(),
    theme: vi.fn(),
    ...change,
  };
}

const run = (of: CommandDoors, text: string) => matching(commandsOf(of), text)[0]?.run();

it('navigates to pages, saved views and queues, and escapes their names', () => {
  const of = doors();
  run(of, 'dead letters');
  expect(of.go).toHaveBeenLastCalledWith('/dead');
  run(of, 'jobs in evil');
  expect(of.go).toHaveBeenLastCalledWith('/jobs?queue=evil%2Fqueue%20%3F%23');
  run(of, 'vip that');
  expect(of.go).toHaveBeenLastCalledWith('/jobs?state=dead&q=payload.vip%3Atrue');
});

it('pauses an active queue and resumes a paused one', () => {
  const of = doors();
  run(of, 'pause receipts');
  expect(of.ask).toHaveBeenCalledWith({ kind: 'pause', queue: 'receipts' });
  run(of, 'resume evil');
  expect(of.resume).toHaveBeenCalledWith('evil/queue ?#');
});

it('offers a viewer only read-only commands', () => {
  const labels = commandsOf(doors({ mayAct: false })).map(({ label }) => label);
  expect(labels.filter((label) => /pause receipts|drain|retry/i.test(label))).toEqual([]);
  expect(labels).toContain('Jobs in receipts');
});

it('offers to look up the typed text as a job ID, name or error', () => {
  const go = vi.fn();
  const [open, named, error] = searchesFor('a "b" c', go);
  open?.run();
  expect(go).toHaveBeenLastCalledWith('/jobs?job=a%20%22b%22%20c');
  named?.run();
  expect(go).toHaveBeenLastCalledWith('/jobs?name=a%20%22b%22%20c');
  error?.run();
  expect(go).toHaveBeenLastCalledWith(`/jobs?q=${encodeURIComponent('error:"a \\"b\\" c"')}`);
});
