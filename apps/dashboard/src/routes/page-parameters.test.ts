import { expect, it } from 'vitest';
import { parseParameters } from './page-parameters.js';

it.each([
  ['/jobs?group=globex', { q: 'group:globex' }],
  ['/Jobs/?Status=dead&utm_source=mail', { state: 'dead' }],
  ['/jobs?error=timed+out&q=invoice&queue=', { q: 'invoice error:"timed out"' }],
  ['/jobs?constructor=1', { q: 'constructor:1' }],
  ['/flows?state=failed', { view: 'dead' }],
  ['/flows?status=Running', { view: 'running' }],
  ['/flow?id=1&state=running', { id: '1', state: 'leased' }],
])('applies %s', (url, expected) => {
  const { params, problems } = parseParameters(...url.split('?'));
  expect([Object.fromEntries(params), problems]).toEqual([expected, []]);
});

it.each([
  ['/dead?qeueu=mail&queues=mail', 'Did you mean "queue"?'],
  ['/leases?worker=web-1', 'no parameter "worker"'],
  ['/flows?state=stuck', 'Use running, dead'],
  ['/jobs?queue=a&queue=b', 'only one value'],
  ['/schedules?q=nightly', 'within a queue'],
])('reports %s', (url, message) => {
  expect(parseParameters(...url.split('?')).problems.join(' ')).toContain(message);
});
