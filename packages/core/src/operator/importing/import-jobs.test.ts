/** Which lines an import selects, and how it stores them in another queue. */
import { gunzipSync, gzipSync } from 'node:zlib';
import { storeView } from '@holdfast/contract/internal';
import { memoryStore, SeededRandom, VirtualClock } from '@holdfast/testing';
import { describe, expect, it, onTestFinished } from 'vitest';
import { stepFixture } from '../../../test/steps/step-fixture.js';
import { defaultCodec } from '../../codecs/default-codec.js';
import { rawCodec } from '../../codecs/raw-codec.js';
import { richCodec } from '../../codecs/rich-codec.js';
import { Queue } from '../../producer/queue.js';
import { Limits } from '../../queue-settings/limits/limits.js';
import { declareRules, publishRules } from '../../queue-settings/rules/rule-table.js';
import { exportJobs } from '../export-jobs.js';
import { importJobs, prepareImport } from './import-jobs.js';

const NOW_MS = Date.parse('2027-01-01T00:00:00Z');
const DAY_MS = 86_400_000;
const BY = { actor: 'test' };
const ERROR = { class: 'Error', message: 'no' };

async function exported(store, options = {}) {
  const lines = await Array.fromAsync(await exportJobs(store, {}, { format: 'jsonl', ...options }));
  return lines.map((line) => JSON.parse(line));
}

function setUp(storeOptions = {}) {
  const clock = new VirtualClock({ wallMs: NOW_MS });
  const store = memoryStore({ clock, random: new SeededRandom(++setUp.stores), ...storeOptions });
  onTestFinished(() => store.close());
  const claim = (queue = 'q') => store.claim({ queues: [queue], limit: 1000, leaseMs: 60_000, worker: 'w' });
  return {
    clock,
    store,
    claim,
    queue: new Queue('q', { store }),
    load(lines, options = {}, target = store) {
      const file = lines.map((line) => JSON.stringify({ queue: 'q', name: 'x', ...line })).join('\n');
      return importJobs(target, () => [Buffer.from(file)], { nowMs: NOW_MS, preview: false, ...options });
    },
    /** Completes every ready job, and returns the payloads. */
    async drain(queue = 'q') {
      const payloads = [];
      for (let jobs = await claim(queue); jobs.length > 0; jobs = await claim(queue)) {
        payloads.push(...jobs.map(({ payload }) => JSON.parse(payload)));
        await store.ack(jobs);
      }
      return payloads;
    },
    async kill(id) {
      const outcome = await store.endJobs({ ids: [id] }, { state: 'dead', errors: { [id]: ERROR } }, BY);
      expect(outcome.done).toBe(1);
    },
  };
}
setUp.stores = 0;

const order = (store, groups = {}, queue = 'q') =>
  new Limits(store).declare({ queues: { [queue]: { groups: { ordered: true, ...groups } } } });

describe('a preview', () => {
  const numbered = (length) => Array.from({ length }, (_, payload) => ({ payload }));

  it('counts neither the copies that hold their key nor those that have released it', async () => {
    const { store, load, claim } = setUp();
    await load(numbered(20));
    const [completed, ...others] = await claim();
    await store.ack([completed]);
    await store.cancel({ ids: [others[0].id] }, BY);
    // biome-ignore lint/suspicious/noThenProperty: a field of the contract, never awaited
    await store.fail([{ ...others[1], error: ERROR, then: 'dead' }]);
    const preview = await load(numbered(25), { preview: true });
    expect(preview).toMatchObject({ created: 5, duplicates: 20 });
    expect(await load(numbered(25))).toEqual({ ...preview, status: 'imported' });
  });

  it('finds a completed copy that is retained for longer than its key', async () => {
    const { clock, load, drain } = setUp({ retention: { completed: { ageMs: 90 * DAY_MS } } });
    await load(numbered(1));
    await drain();
    await clock.advance(31 * DAY_MS);
    expect(await load(numbered(1), { preview: true, nowMs: clock.now() })).toMatchObject({ duplicates: 1 });
  });

  it('agrees with the import about a line that repeats one with a conflict in an earlier batch', async () => {
    const { queue, load } = setUp();
    await queue.enqueue('x', 'holder', { dedupe: { key: 'k' } });
    const lines = [{ id: 'a', payload: 1, dedupe: { key: 'k' } }, ...numbered(300), { id: 'a', payload: 1 }];
    const preview = await load(lines, { preview: true });
    expect(preview).toMatchObject({ created: 300, keyConflicts: 1, duplicates: 1 });
    expect(await load(lines)).toEqual({ ...preview, status: 'imported' });
  });
});

describe('a change after the check', () => {
  const fileOf = (lines) => [
    Buffer.from(lines.map((line) => JSON.stringify({ queue: 'q', name: 'x', ...line })).join('\n')),
  ];
  const OPTIONS = { nowMs: NOW_MS, preview: false };

  it('to the store adds no second copy', async () => {
    const { store, queue, load, drain } = setUp();
    const lines = [{ payload: 1 }, { payload: 2, dedupe: { key: 'a' } }, { payload: 3, dedupe: { key: 'b' } }];
    const { write } = await prepareImport(store, () => fileOf(lines), OPTIONS);
    await load(lines.slice(0, 2));
    await drain();
    await queue.enqueue('x', 'holder', { dedupe: { key: 'b' } });
    expect(await write()).toMatchObject({ created: 0, duplicates: 2, keyConflicts: 1 });
  });

  it.each([[[{ payload: 1 }, { payload: 'unchecked' }]], [[{ payload: 1 }]]])(
    'to the file is reported',
    async (changed) => {
      const files = [[{ payload: 1 }, { payload: 2 }], changed];
      await expect(importJobs(setUp().store, () => fileOf(files.shift()), OPTIONS)).rejects.toThrow('Line 2 changed');
    },
  );
});

describe('the queue of a line', () => {
  it('is judged like the queue of any action', async () => {
    const { store, load } = setUp();
    await store.enqueue(['mail', 'old '].map((queue) => ({ queue, name: 'x', payload: '0' })));
    declareRules(store, 'Mail', {});
    const lines = ['old ', 'Mail', 'mails', 'new '].map((queue) => ({ queue, payload: 1 }));
    expect(await load(lines)).toMatchObject({ misspelledQueues: ['mails'], errors: [{ line: 3 }, { line: 4 }] });
    expect((await load(lines, { allowSimilarQueues: true })).errors).toEqual([
      { line: 4, message: 'The queue name "new " starts or ends with white space. Remove it.' },
    ]);
  });
});

describe('completed and cancelled jobs', () => {
  it('run again only by option, and then once', async () => {
    const [source, target] = [setUp(), setUp()];
    await source.queue.enqueue('x', 'completed');
    await source.drain();
    await source.queue.cancel([(await source.queue.enqueue('x', 'cancelled')).id]);
    await source.queue.enqueue('x', 'waiting');
    const lines = await exported(source.store);
    expect(await target.load(lines)).toMatchObject({ created: 1, finished: 2 });
    expect(await target.drain()).toEqual(['waiting']);
    for (const ran of [['completed', 'cancelled'], []]) {
      expect(await target.load(lines, { includeFinished: true })).toMatchObject({ created: ran.length, finished: 0 });
      expect(await target.drain()).toEqual(ran);
    }
  });

  it('do not have to suit the queue while they are skipped', async () => {
    const { store, load } = setUp();
    declareRules(store, 'q', { codec: richCodec });
    const lines = [{ state: 'completed', payloadText: 'old' }, { payload: 1 }];
    expect(await load(lines, { includeFinished: true })).toMatchObject({ status: 'invalid' });
    expect(await load(lines)).toMatchObject({ created: 1, finished: 1 });
  });
});

describe('a dedupe key', () => {
  const KEYS = [{ key: 'k' }, { key: 'k', until: 'deleted' }];

  it.each(KEYS)('%j is held by the copy, which a repeated import does not run again', async (dedupe) => {
    const [source, target] = [setUp(), setUp()];
    await source.queue.enqueue('x', 'a', { dedupe });
    const lines = await exported(source.store);
    await target.load(lines);
    expect(await target.queue.enqueue('x', 'again', { dedupe })).toMatchObject({ outcome: 'duplicate' });
    expect(await target.drain()).toEqual(['a']);
    expect((await target.queue.jobByKey('k'))?.state).toBe(dedupe.until && 'completed');
    await target.store.remove({ all: { queue: 'q', state: 'completed' } }, BY);
    expect(await target.load(lines)).toMatchObject({ created: 0, duplicates: 1 });
  });

  it('may be missing from another export of the same job', async () => {
    const keyed = { id: 'a', payload: 1, dedupe: { key: 'k' } };
    const unkeyed = { id: 'a', payload: 1, state: 'dead' };
    for (const files of [[[keyed], [unkeyed]], [[unkeyed], [keyed]], [[keyed, unkeyed]]]) {
      const [{ load, drain }, ran] = [setUp(), []];
      for (const lines of files) ran.push(...(await load(lines).then(() => drain())));
      expect(ran).toEqual([1]);
    }
  });

  it('that another job or an earlier line holds skips the line, also once it is free again', async () => {
    const { queue, load, drain } = setUp();
    await queue.enqueue('x', 'holder', { dedupe: { key: 'held' } });
    const lines = ['held', 'free', 'free'].map((key, payload) => ({ payload, dedupe: { key } }));
    expect(await load(lines, { preview: true })).toMatchObject({ created: 1, keyConflicts: 2 });
    expect(await load(lines)).toMatchObject({ created: 1, keyConflicts: 2, duplicates: 0 });
    expect(await drain()).toEqual(['holder', 1]);
    expect(await load(lines)).toMatchObject({ created: 0, duplicates: 3 });
  });

  it('stays with the original of a corrected job', async () => {
    const { store, queue, load, drain, kill } = setUp();
    const { id } = await queue.enqueue('x', 'typo', { dedupe: KEYS[1] });
    await kill(id);
    const lines = (await exported(store)).map((line) => ({ ...line, payload: 'right' }));
    await load(lines);
    expect([await drain(), (await queue.jobByKey('k')).id]).toEqual([['right'], id]);
    await store.remove({ ids: [id] }, BY);
    expect(await load(lines)).toMatchObject({ created: 0, duplicates: 1 });
  });

  it('that dead jobs have released does not keep them from being replayed', async () => {
    const [source, target] = [setUp(), setUp()];
    for (const payload of [1, 2]) {
      const { id } = await source.queue.enqueue('x', payload, { dedupe: KEYS[0] });
      await source.kill(id);
    }
    const lines = [...(await exported(source.store)), { payload: 3 }];
    for (const ran of [[1, 2, 3], []]) expect(await target.load(lines).then(() => target.drain())).toEqual(ran);
  });

  it.each(['debounce', 'runOnceMore'])('that two jobs share through %s loses neither', async (onConflict) => {
    const [source, target] = [setUp(), setUp()];
    await source.queue.enqueue('x', 'running', { dedupe: { key: 'k', onConflict } });
    await source.claim();
    await source.queue.enqueue('x', 'next', { dedupe: { key: 'k', onConflict } });
    await target.load(await exported(source.store));
    expect(await target.queue.jobByKey('k')).toBeDefined();
    expect(await target.drain()).toEqual(['running', 'next']);
  });

  it('is not exported if it only marks an import', async () => {
    const { store, load } = setUp();
    await load([{ payload: 1 }, { payload: 2, id: 'a' }, { payload: 3, dedupe: { key: 'import:7' } }]);
    expect((await exported(store)).map(({ dedupe }) => dedupe)).toEqual([undefined, undefined, { key: 'import:7' }]);
  });

  it('that is redacted makes the line invalid', async () => {
    const { store, queue } = setUp();
    await queue.enqueue('x', 1, { dedupe: { key: 'secret' } });
    const lines = await exported(store, { redact: (job) => ({ ...job, dedupeKey: '[redacted]' }) });
    expect(JSON.stringify(lines)).not.toContain('secret');
    expect(await setUp().load(lines)).toMatchObject({ status: 'invalid' });
  });

  it.each([
    ['k', /^dedupe must be an object/],
    [{ key: '' }, /^dedupe.key /],
    [{ key: 'k', until: 'done' }, /^dedupe.until must be 'deleted'/],
    [{ key: 'k', onConflict: 'replace' }, /^dedupe.onConflict cannot be imported/],
  ])('%j is invalid', async (dedupe, message) => {
    expect((await setUp().load([{ payload: 1, dedupe }])).errors).toEqual([
      { line: 1, message: expect.stringMatching(message) },
    ]);
  });

  it('does not make an interrupted import repeat or lose a job', async () => {
    const { store, load, drain } = setUp();
    const lines = Array.from({ length: 300 }, (_, payload) => ({ payload, dedupe: { key: `k${payload}` } }));
    const failing = storeView(store, { remove: () => Promise.reject(new Error('Unavailable')) });
    await expect(load(lines, {}, failing)).rejects.toThrow('Unavailable');
    const first = await drain();
    expect(await load(lines)).toMatchObject({ created: 50, duplicates: 250 });
    expect([...first, ...(await drain())]).toEqual(lines.map(({ payload }) => payload));
    expect((await store.browse({ queue: 'holdfast.import' }, { limit: 1 })).rows).toEqual([]);
  });
});

describe('a businessKey of release 0.5.0', () => {
  const LINE = { queue: 'mail', name: 'send', payload: 1, businessKey: 'k' };
  /** The key that the release gives this line. */
  const key = 'import:VjuetDXrijyfFLZiQ7ONH11g:1';
  const COPY = { queue: 'mail', name: 'send', payload: '1' };

  it('is restored', async () => {
    const { store, load } = setUp();
    await load([LINE]);
    expect(await store.job(await store.keyHolder('mail', 'k'))).toMatchObject({ hasBusinessKey: true });
  });

  it.each(['ready', 'completed', 'dead'])(
    'is recognized if that release has dropped it from a %s copy',
    async (state) => {
      const { store, load, drain, kill } = setUp();
      const [{ id }] = await store.enqueue([{ ...COPY, dedupe: { key, forMs: 60_000 } }]);
      if (state !== 'ready') await (state === 'dead' ? kill(id) : drain('mail'));
      expect(await load([LINE])).toMatchObject({ created: 0, duplicates: 1 });
    },
  );

  it('is recognized by the receipt of that release', async () => {
    const { store, load } = setUp();
    await store.enqueue([{ ...COPY, queue: 'holdfast.import', dedupe: { key, windowMs: 60_000 } }]);
    expect(await load([LINE])).toMatchObject({ created: 0, duplicates: 1 });
  });
});

describe('an ordered group', () => {
  const inGroup = (payload, fields = {}) => ({ payload, group: 'g', ordered: true, ...fields });

  it('stops at a job with steps, even if the target does not know that it is ordered', async () => {
    const { store, start } = stepFixture((step) => step.sleep('rest', '1d'));
    await order(store, {}, 'work');
    for (const payload of ['create', 'update']) await start({ group: 'g' }, payload);
    await start({ group: 'other', delayMs: 1000 });
    const [lines, { load }] = [await exported(store), setUp()];
    expect(await load(lines)).toMatchObject({ created: 1, withSteps: 1, behindSkipped: 1 });
    expect(await load(lines.map((line) => ({ ...line, ordered: false })))).toMatchObject({ created: 1, withSteps: 1 });
  });

  it.each([
    [{ hasDependencies: true }, []],
    [{ hasSteps: true, state: 'dead' }, []],
    [{ hasSteps: true, state: 'completed' }, ['b']],
    [{ expiresAt: '2020-01-01T00:00:00Z' }, ['b']],
    [{ hasSteps: true, queue: 'other' }, ['b']],
  ])('after a skipped line with %j runs %j', async (fields, ran) => {
    const { load, drain } = setUp();
    await load([inGroup('a', fields), inGroup('b')], { includeFinished: true, queue: 'q' });
    expect(await drain()).toEqual(ran);
  });

  it('is completed by a repeated import', async () => {
    const { store, load, drain } = setUp();
    await order(store);
    const lines = ['a', 'b', 'c'].map((payload) => inGroup(payload, { id: payload }));
    await load(lines.slice(0, 1));
    await load(lines);
    expect(await drain()).toEqual(['a', 'b', 'c']);
  });

  it.each([
    ['hold', true],
    ['continue', false],
  ])("with onDead '%s' exports a dead job with ordered: %s", async (onDead, ordered) => {
    const { store, queue, kill } = setUp();
    await order(store, { onDead });
    await kill((await queue.enqueue('x', 1, { group: 'g' })).id);
    expect(await exported(store)).toMatchObject([{ ordered }]);
  });

  it("in an earlier export follows the target's declaration, or causes a warning without one", async () => {
    const { store, load } = setUp();
    const lines = [
      { payload: 1, group: 'g', hasSteps: true },
      { payload: 2, group: 'g' },
    ];
    expect((await load(lines, { preview: true })).warnings).toEqual([expect.stringContaining('Line 2 overtakes')]);
    await order(store);
    expect(await load(lines)).toMatchObject({ created: 0, behindSkipped: 1 });
  });
});

describe('a chosen queue', () => {
  it('receives every line once, with its defaults', async () => {
    const { store, queue, load, claim } = setUp();
    await publishRules(store, 'replay', { defaults: { maxAttempts: 2 } });
    await queue.enqueue('x', 0, { dedupe: { key: 'k' } });
    const lines = [...(await exported(store)), { queue: 'other', payload: 1 }, { queue: undefined, payload: 1 }];
    expect(await load(lines, { queue: 'replay' })).toMatchObject({
      created: 3,
      queues: [{ queue: 'replay', jobs: 3 }],
    });
    expect(await load(lines, { queue: 'replay' })).toMatchObject({ created: 0, duplicates: 3 });
    const jobs = await claim('replay');
    expect(jobs).toMatchObject([{ payload: '0' }, { maxAttempts: 2 }, { maxAttempts: 2 }]);
    expect(await store.keyHolder('replay', 'k')).toBe(jobs[0].id);
  });

  it('must be neither reserved nor a likely misspelling', async () => {
    const { store, load } = setUp();
    await load([{ queue: 'mail', payload: 1 }]);
    const into = (queue, options) => load([{ payload: 1 }], { queue, ...options });
    await expect(into('holdfast.activity')).rejects.toThrow('internal Holdfast queue');
    await expect(into('')).rejects.toThrow('queue');
    await expect(into('Mail')).rejects.toThrow('Did you mean "mail"?');
    expect(await store.queues()).toHaveLength(1);
    expect(await into('Mail', { allowSimilarQueues: true })).toMatchObject({ created: 1 });
  });

  const zipped = (id) => ({
    id,
    encode: (value, path) => gzipSync(richCodec.encode(value, path)),
    decode: (stored) => richCodec.decode(gunzipSync(stored)),
  });
  const envelope = (field) => ({
    encode: (value) => JSON.stringify({ [field]: value }),
    decode: (text) => JSON.parse(text)[field],
  });
  /** Has another meaning for `richCodec`. */
  const ARRAY = [{ qty: 1 }, 'note'];

  /** @returns the value that the target's codec finds in the copy, or the line's error */
  async function copy(value, from, to, hasCodec) {
    const [source, { store, load, claim }] = [setUp(), setUp()];
    await publishRules(source.store, 'q', { codec: from });
    await new Queue('q', { store: source.store, codec: from }).enqueue('x', value);
    await publishRules(store, 'to', { codec: to });
    if (hasCodec) declareRules(store, 'to', { codec: to });
    const { errors } = await load(await exported(source.store), { queue: 'to' });
    const [job] = await claim('to');
    if (job) expect(job.meta?.codec).toBe(to === richCodec ? 'rich' : undefined);
    return job ? to.decode(job.payload) : errors[0].message;
  }

  it.each([
    ['JSON to richCodec', ARRAY, defaultCodec, richCodec, false],
    ['richCodec to JSON', { at: new Date(0) }, richCodec, defaultCodec, false],
    ['richCodec to richCodec', new Set(ARRAY), richCodec, richCodec, false],
    ['JSON to an envelope', { data: 1 }, defaultCodec, envelope('data'), true],
    ['richCodec to a custom codec', new Set(ARRAY), richCodec, zipped('a'), true],
    [
      'bytes to an envelope',
      Buffer.from('text'),
      rawCodec,
      { ...defaultCodec, encode: (value) => defaultCodec.encode(value, '') },
      true,
    ],
    ['one id to the same', ARRAY, zipped('a'), zipped('a'), false],
    ['an envelope to the same', ARRAY, envelope('data'), envelope('data'), true],
  ])('gets the same value from %s', async (_, value, from, to, hasCodec) => {
    expect(await copy(value, from, to, hasCodec)).toEqual(value);
  });

  it.each([
    ['a set to JSON', new Set([1]), richCodec, defaultCodec, false, 'Set'],
    ['JSON to a missing codec', ARRAY, defaultCodec, zipped('a'), false, 'which this process does not have'],
    ['richCodec to a missing codec', ARRAY, richCodec, zipped('a'), false, 'which this process does not have'],
    ['text to a missing codec', 'text', rawCodec, zipped('a'), false, 'which this process does not have'],
    ['one id to another', ARRAY, zipped('a'), zipped('b'), true, 'written by the custom codec "a"'],
    ['a custom codec to JSON', ARRAY, zipped(), defaultCodec, false, 'written by a custom codec'],
    ['an envelope to JSON', ARRAY, envelope('data'), defaultCodec, false, 'written by a custom codec'],
    ['an envelope to another', ARRAY, envelope('data'), envelope('json'), true, 'give the codec an id'],
    ['an envelope to an unknown one', ARRAY, envelope('data'), envelope('data'), false, 'give the codec an id'],
  ])('gets nothing from %s', async (_, value, from, to, hasCodec, message) => {
    expect(await copy(value, from, to, hasCodec)).toContain(message);
  });
});
