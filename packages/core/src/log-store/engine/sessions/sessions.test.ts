import { readdirSync, readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { openFiles } from '../../../../test/log-store/log/golden-scenario.js';
import { EngineHarness, SHAPE } from '../../../../test/log-store/model/engine-harness.js';
import type { ClaimedJob } from '../engine-calls.js';
import { inColumns } from '../enqueue/engine-jobs.js';

const SESSION = '7-a';

/** An engine with one session, whose process outlives every reopen. */
function withSession(segmentBytes = 1024 * 1024): EngineHarness {
  return new EngineHarness({ liveSessions: [SESSION], segmentBytes, completedKept: 0 });
}

/** Starts an enqueue whose receipt holds the job's id. */
function startEnqueue({ engine }: EngineHarness, call: number): void {
  const jobs = inColumns([{ shape: SHAPE, payload: '{}' }]);
  engine.enqueue(
    jobs,
    () => {},
    ({ firstId }) => engine.sessions.writeReceipt(SESSION, call, Uint8Array.of(firstId), []),
  );
}

function claim(harness: EngineHarness, call: number): ClaimedJob {
  const { engine } = harness;
  let claimed: readonly ClaimedJob[] = [];
  engine.claim(
    { queues: ['mail'], limit: 1, leaseMs: 30_000, waitMs: 0, worker: 'w' },
    () => {},
    (jobs) => {
      claimed = jobs;
      engine.sessions.writeReceipt(SESSION, call, new Uint8Array(0), jobs);
    },
  );
  harness.settle();
  return claimed[0]!;
}

function recorded(harness: EngineHarness, ...unanswered: number[]): number[][] {
  const results = harness.engine.sessions.resume(SESSION, new Set(unanswered));
  harness.settle();
  return results.map(({ call, result }) => [call, ...result]);
}

describe('receipts', () => {
  it('reach the disk together with the jobs of their call, or not at all', () => {
    const counts = new Set<number>();
    for (let seed = 1; seed <= 50; seed++) {
      const harness = new EngineHarness({ seed, liveSessions: [SESSION] });
      for (const call of [1, 2, 3]) {
        startEnqueue(harness, call);
        harness.engine.endTurn();
      }
      harness.reopen('crashed');
      const stored = [1, 2, 3].filter((id) => harness.state(id) === 'ready');
      expect(recorded(harness, 1, 2, 3)).toEqual(stored.map((id) => [id, id]));
      counts.add(stored.length);
    }
    expect(counts.size).toBeGreaterThan(1);
  });

  it('take no memory once they are confirmed, also after a replay', () => {
    const harness = withSession();
    startEnqueue(harness, 1);
    const bytesOfOne = harness.engine.sessions.receiptBytes(SESSION);
    for (let call = 2; call <= 100; call++) {
      harness.engine.sessions.confirm(SESSION, [call - 1]);
      startEnqueue(harness, call);
    }
    harness.settle();
    harness.reopen();
    expect(harness.engine.sessions.receiptBytes(SESSION)).toBe(bytesOfOne);
    expect(recorded(harness)).toEqual([]);
    expect(harness.engine.sessions.receiptBytes(SESSION)).toBe(0);
  });

  it('are kept while an older one is unconfirmed', () => {
    const harness = withSession();
    for (const call of [1, 2]) startEnqueue(harness, call);
    harness.engine.sessions.confirm(SESSION, [2]);
    startEnqueue(harness, 3);
    harness.settle();
    harness.reopen();
    expect(recorded(harness, 1, 3, 4)).toEqual([
      [1, 1],
      [3, 3],
    ]);
  });

  it('survive the compaction of their segment, and so do the holders of leases', () => {
    const harness = withSession(2000);
    startEnqueue(harness, 1);
    harness.settle();
    const job = claim(harness, 2);
    harness.engine.sessions.confirm(SESSION, [2]);
    while (harness.engine.storage().segments[0]!.number < 10) {
      harness.enqueue({ shape: { ...SHAPE, queue: 'filler' }, payload: 'x'.repeat(1000) });
      harness.ack(...harness.claim({ queues: ['filler'] }));
      harness.advance(100);
      harness.extend({ ...job, leaseMs: 30_000 });
    }
    harness.reopen();
    expect(recorded(harness, 1)).toEqual([[1, 1]]);
    expect(harness.ack(job)).toEqual(['ok']);
  });

  it('are read from the log of the release that introduced them', () => {
    const golden = new URL('../../../../test/golden/receipts-v1/', import.meta.url);
    const files = new Map(readdirSync(golden).map((name) => [name, readFileSync(new URL(name, golden))]));
    expect(openFiles(files, 0).engine.storage().recovery.leasesEnded).toEqual({ retried: 1, dead: 0 });
    const harness = openFiles(files, 0, [SESSION]);
    expect(recorded(harness, 3)).toEqual([[3, 2]]);
    expect([harness.state(1), harness.state(2)]).toEqual(['leased', 'ready']);
  });
});

describe('the leases of a session', () => {
  it('continue after a reopen only if its process is alive', () => {
    const harness = withSession();
    harness.enqueue({}, {});
    const theirs = claim(harness, 1);
    const [own] = harness.claim();
    harness.reopen();
    expect([harness.state(theirs.id), harness.state(own!.id)]).toEqual(['leased', 'scheduled']);
    harness.options = {};
    harness.reopen();
    expect(harness.job(theirs.id)?.attemptLog).toMatchObject([{ error: { class: 'ProcessEnded' } }]);
  });

  it('expire if the process does not reconnect', () => {
    const harness = withSession();
    harness.enqueue({});
    const { id } = claim(harness, 1);
    harness.reopen();
    harness.advance(29_000);
    expect(harness.state(id)).toBe('leased');
    harness.advance(1001);
    expect(harness.job(id)?.attemptLog).toMatchObject([{ error: { class: 'LeaseExpired' } }]);
  });

  it("become the owner's own when its process takes over", () => {
    const harness = withSession();
    harness.enqueue({});
    const { id } = claim(harness, 1);
    harness.reopen();
    harness.engine.sessions.promote(SESSION);
    harness.engine.releaseOwnLeases();
    harness.settle();
    expect(harness.claim()).toMatchObject([{ id, attempt: 1 }]);
  });
});
