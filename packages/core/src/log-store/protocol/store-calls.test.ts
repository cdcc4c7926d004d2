import { InvalidArgumentError } from '@holdfast/contract';
import { describe, expect, it } from 'vitest';
import { type CallName, checkedArgs, type MethodKind, STORE_CALLS, type StoreCalls } from './store-calls.js';

type Name = CallName<MethodKind>;

const BY = { actor: 'olga', reason: 'cleanup' };
const IDS = { ids: ['abcde-1'] };

const VALID: { [Call in Name]: StoreCalls[Call]['args'] } = {
  act: [{ kind: 'transfer', queue: 'bulk' }, { all: { state: 'dead' }, asOf: '1.1.1', limit: 10 }, BY],
  clone: [{ id: 'abcde-1', by: BY, payload: Uint8Array.of(1) }],
  pause: [{ queue: 'mail', by: BY, forMs: 5 }],
  resume: [{ queue: 'mail', by: BY }],
  snapshot: ['/backup'],
  queues: ['', 1000],
  namedQueues: [['mail', 'web']],
  job: ['abcde-1'],
  browse: [{ queue: 'mail' }, { limit: 201, cursor: 'abcde-9' }],
  plan: [{ planned: IDS, asOf: '1.1.1', jobsMax: Number.POSITIVE_INFINITY }],
  deadGroups: [{ text: 'timeout' }, { limit: 10 }],
  jobNames: [{ queue: 'mail' }],
  lastAttempts: [['k7vqm-1']],
  findDeadGroups: [{ fingerprints: ['1-0'], lastDeadFromMs: 1, limit: 10 }],
  workers: [],
  leases: [10],
  leaseExpiries: [],
  metrics: [],
  histograms: [{ name: 'sync', stepMs: 1000 }],
  storage: [],
  events: [{ kinds: ['dead'], waitMs: 30_000 }],
  waitForEnd: [{ queue: 'mail', id: 'abcde-1' }],
};

describe('argument validation', () => {
  it.each(Object.keys(VALID) as Name[])('keeps valid arguments of %s, also on a second pass', (name) => {
    const sent = structuredClone(checkedArgs(name, VALID[name]));
    expect(checkedArgs(name, sent)).toEqual(VALID[name]);
  });

  it.each<[Name, unknown[]]>([
    ['act', [{ kind: 'explode' }, IDS, BY]],
    ['snapshot', [7]],
    ['queues', ['', 1001]],
    ['job', [7]],
    ['browse', [{}, { limit: 202 }]],
    ['plan', [{ planned: IDS, jobsMax: '5' }]],
    ['plan', [{ planned: IDS, cursor: 7, jobsMax: 5 }]],
    ['leases', [0]],
    ['events', [{ waitMs: -1 }]],
    ['waitForEnd', [{ queue: '', id: 'abcde-1' }]],
  ])('rejects %s with %j', (name, args) => {
    expect(() => checkedArgs(name, args as never)).toThrow(InvalidArgumentError);
  });
});

it('reports a lost write as unknown and a lost read as rejected', () => {
  for (const [name, { access, outcomeWhenLost }] of Object.entries(STORE_CALLS)) {
    expect(outcomeWhenLost, name).toBe(access === 'write' ? 'unknown' : 'rejected');
  }
});
