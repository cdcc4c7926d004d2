import { LOST_NOTICE_TAG, NOTICES_NAMESPACE, noticeKey } from '@holdfast/contract/internal';
import { describe, expect, it } from 'vitest';
import { filesOf } from '../../../../test/log-store/log/golden-scenario.js';
import { EngineHarness, SHAPE } from '../../../../test/log-store/model/engine-harness.js';
import { allEntries, commit, put, startCommit, startRead } from '../../../../test/log-store/model/entry-harness.js';
import {
  commitOf,
  decide,
  FLOW_ENDS,
  FLOW_TAGS,
  flowSteps,
  noticesOf,
} from '../../../../test/log-store/model/flow-harness.js';
import { featuresOf, retireSegments } from '../../../../test/log-store/model/segments.js';
import { LOG_FEATURE } from '../../log/log-record.js';

const KIB = 1024;
const IDS = FLOW_TAGS.map((_, index) => index + 1);

function visibleState(harness: EngineHarness) {
  const jobs = IDS.map((id) => ({ ...harness.job(id), record: undefined }));
  const { groups } = harness.engine.deadGroups({}, { limit: 10 });
  return { jobs, notices: allEntries(harness, NOTICES_NAMESPACE), deadGroups: groups.map(({ count }) => count) };
}

function deletionsOfNotices(harness: EngineHarness) {
  return allEntries(harness, NOTICES_NAMESPACE).map(({ key, version }) =>
    put(key, null, { namespace: NOTICES_NAMESPACE, ifVersion: version }),
  );
}

/** A job's newest notice must describe its state. */
function expectNoticesToMatchJobs(harness: EngineHarness, what: string): void {
  const isStored = allEntries(harness).length > 0;
  const events = new Map(noticesOf(harness).map(({ tag, event }) => [tag, event]));
  const noticed = FLOW_TAGS.map((tag) => (events.get(tag) ?? 'revived').replace('revived', 'unfinished'));
  const states = IDS.map((id) => harness.state(id) ?? (isStored ? 'removed' : 'unfinished'));
  expect(noticed, what).toEqual(states.map((state) => state.replace(/ready|scheduled/, 'unfinished')));
}

it.each(['a restart', 'compaction and a restart'])('keeps jobs and notices through %s after every step', (through) => {
  const harness = new EngineHarness({ segmentBytes: 32 * KIB });
  for (const [index, step] of flowSteps(harness).entries()) {
    step();
    if (through !== 'a restart') retireSegments(harness);
    const before = visibleState(harness);
    harness.reopen('crashed');
    expect(visibleState(harness), `step ${index}`).toEqual(before);
    expectNoticesToMatchJobs(harness, `step ${index}`);
  }
  // Compaction takes time, in which the jobs with an expiry or a delay move on.
  if (through === 'a restart') expect(IDS.map((id) => harness.state(id))).toEqual(Object.values(FLOW_ENDS));
});

it.each(['killed', 'crashed'] as const)('keeps an end together with its notice if it is %s at any write', (how) => {
  for (let atStep = 0, isCut = true; isCut; atStep++) {
    const harness = new EngineHarness({ seed: atStep + 1 });
    harness.files.plan = { atStep: harness.files.steps + atStep, fault: 'end' };
    try {
      for (const step of flowSteps(harness)) step();
    } catch (error) {
      if (!harness.files.ended) throw error;
    }
    isCut = harness.files.ended;
    harness.reopen(how);
    expectNoticesToMatchJobs(harness, `disk step ${atStep}`);
    expect(isCut || atStep > 30).toBe(true);
  }
});

describe('a notice', () => {
  function withLease(options = {}) {
    const harness = new EngineHarness(options);
    commit(harness, commitOf([{ noticeTag: 'only', shape: { ...SHAPE, maxAttempts: 1 }, payload: 'the payload' }]));
    return { harness, lease: harness.claim()[0]! };
  }

  it('does not delay the ack, and is read only when it is durable', () => {
    const { harness, lease } = withLease();
    const calls: string[] = [];
    harness.engine.ack([lease], () => calls.push('ack'));
    harness.engine.endTurn();
    const page = startRead(harness, { namespace: NOTICES_NAMESPACE, prefix: '', limit: 1 });
    harness.engine.endTurn();
    expect([calls, page.called]).toEqual([['ack'], 0]);
    harness.settle();
    expect(page.value?.entries).toHaveLength(1);
  });

  it('is synced without a call that waits for it', () => {
    const { harness, lease } = withLease();
    const before = Number(harness.engine.storage().durableSeq);
    harness.ack(lease);
    expect(Number(harness.engine.storage().durableSeq)).toBe(before + 2);
  });

  it('is written by the recovery that ends a last attempt', () => {
    const { harness } = withLease();
    harness.reopen('killed');
    harness.reopen('crashed');
    expect(noticesOf(harness)).toMatchObject([{ tag: 'only', event: 'dead', error: { class: 'ProcessEnded' } }]);
  });

  it('is reported as lost for a job whose record is corrupt, which can still be cancelled', () => {
    const { harness, lease } = withLease();
    harness.release(lease);
    harness.reopen('closed');
    harness.damage('the payload');
    expect(harness.act('cancel', harness.ids(lease.id)).done).toBe(1);
    expect([noticesOf(harness), harness.fatal]).toMatchObject([[{ tag: LOST_NOTICE_TAG }], []]);
  });

  it('sorts behind the existing ones, even if their numbers are above all locations', () => {
    const { harness, lease } = withLease();
    harness.release(lease);
    commit(harness, { writes: [put(noticeKey(2 ** 50), 'old 1 removed\n', { namespace: NOTICES_NAMESPACE })] });
    harness.reopen();
    harness.ack(...harness.claim());
    expect(noticesOf(harness).map(({ tag }) => tag)).toEqual(['old', 'only']);
  });

  it('takes no space once it is deleted and compacted away, and its key is not used again', () => {
    const { harness, lease } = withLease({ segmentBytes: 32 * KIB });
    harness.fail(lease, 'dead');
    const [deleted] = deletionsOfNotices(harness);
    commit(harness, { writes: [deleted!] });
    retireSegments(harness);
    expect([...filesOf(harness).values()].filter((file) => Buffer.from(file).includes(deleted!.key))).toEqual([]);
    harness.reopen();
    harness.act('redrive', harness.ids(lease.id));
    expect(allEntries(harness, NOTICES_NAMESPACE).map(({ key }) => key > deleted!.key)).toEqual([true]);
  });
});

it.each([{ suspended: true }, { noticeTag: 't' }] as const)('sets the feature bit for the first job with %j', (job) => {
  const harness = new EngineHarness();
  commit(harness, commitOf([{}]));
  decide(harness, 'fail', 1);
  expect(featuresOf(filesOf(harness))).toEqual([0, LOG_FEATURE.entries]);
  commit(harness, commitOf([job]));
  expect(featuresOf(filesOf(harness)).at(-1)).toBe(LOG_FEATURE.entries | LOG_FEATURE.flows);
});

it('rejects a commit that does not fit into a frame', () => {
  const harness = new EngineHarness();
  commit(harness, commitOf([{ suspended: true }]));
  const value = 'v'.repeat(KIB * KIB);
  const writes = Array.from({ length: 64 }, (_, index) => put(`${index}`, value));
  expect(() => commit(harness, { writes, decide: [{ id: harness.text(1), to: 'resume' }] })).toThrow('total size');
  expect([harness.state(1), harness.fatal]).toEqual(['scheduled', []]);
});

it('drains chains of dependent jobs on a full disk, dropping large results from jobs and notices alike', () => {
  const harness = new EngineHarness({ segmentBytes: 64 * KIB, reserveBytes: 64 * KIB });
  harness.disk.capacityBytes = 512 * KIB;
  harness.advance(100);
  let jobs = 0;
  for (let isFull = false; !isFull; jobs += isFull ? 0 : 2) {
    const tags = [jobs + 1, jobs + 2].map((id) => String(id).padStart(100, '0'));
    const stored = startCommit(harness, commitOf([{ noticeTag: tags[0]! }, { noticeTag: tags[1]!, suspended: true }]));
    harness.settle();
    isFull = stored.error !== undefined;
  }
  const lost = new Map<number, boolean>();
  for (let round = 0; round < 10 * jobs && lost.size < jobs; round++) {
    harness.ack(...harness.claim({ limit: 10 }).map((lease) => ({ ...lease, result: 'r'.repeat(4 * KIB) })));
    const notices = noticesOf(harness);
    // As the coordinator does, keeps each result in an entry.
    const writes = [
      ...deletionsOfNotices(harness),
      ...notices.map((notice) => put(notice.tag, JSON.stringify(notice))),
    ];
    const next = notices.map(({ tag }) => ({ id: harness.text(Number(tag) + 1), to: 'resume' as const }));
    if (notices.length > 0) commit(harness, { writes, decide: next, essential: true });
    for (const notice of notices) lost.set(Number(notice.tag), 'resultLost' in notice);
    harness.advance(100);
  }
  expect([lost.size, new Set(lost.values()), harness.fatal]).toEqual([jobs, new Set([true, false]), []]);
  for (const [id, isLost] of lost) expect(harness.job(id)?.resultLost === true).toBe(isLost);
});
