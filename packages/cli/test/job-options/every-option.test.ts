// Sends every job option along every route. A route must keep each option, unless it lists it here with a reason.
import { join } from 'node:path';
import { PRESET_OPTIONS } from '@holdfast/contract/internal';
import { connectToLogStore, Flows, openLogStore, pgOutbox, Queue, startOutboxRelay, startWorker } from '@holdfast/core';
import { memoryStore, SeededRandom, VirtualClock } from '@holdfast/testing';
import { describe, expect, it, onTestFinished } from 'vitest';
import { holdfast, scratchDirectory, until } from '../harness/cli.js';
import { using } from '../harness/using-store.js';
import { DATABASES, MYSQL, POSTGRES } from '../move/move-harness.js';
import { BY, DEDUPE, EXAMPLES, hasOption, jobsWithout, OPTIONS, START_TIMES } from './option-examples.js';

const CLONE_DROPS = {
  'A clone is ready at once.': START_TIMES,
  'An operator wants the clone to run, even if its original has expired.': ['expiresInMs'],
  'A clone would be a duplicate of its original.': DEDUPE,
};
const RETRY_DROPS = {
  'These apply to the first start only.': [...START_TIMES, 'expiresInMs', 'dedupe.delayMsMax'],
  'A dead job releases an ordinary key.': ['dedupe', 'dedupe.key', 'dedupe.forMs'],
};
const IMPORT_DROPS = {
  'The next debounced call starts to count this time again.': ['dedupe.delayMsMax'],
  'A store does not report how long a key is held, except until its job is deleted.': [
    'dedupe.forMs',
    'dedupe.windowMs',
  ],
};
const SCHEDULE_REJECTS = {
  'The ticks decide when the jobs start.': START_TIMES,
  'A schedule has the option overlap instead.': DEDUPE,
};
const FLOW_REJECTS = {
  'A flow needs a job of its own, which a duplicate is not.': DEDUPE,
};

const DEFAULTS_REJECT = {
  'These describe a single job.': OPTIONS.filter((option) => !PRESET_OPTIONS.includes(option.split('.')[0])),
};

const JOBS = jobsWithout([]);
const MEMORY = { kind: 'the memory store' };
const LOG = { kind: 'the log' };

const clock = new VirtualClock({ wallMs: Date.now() });

async function openMemory() {
  return memoryStore({ clock, random: new SeededRandom(1) });
}

/** A new store of this kind. Two databases get the same schema, because a move has only one `--schema`. */
function placeFor(kind, context, other) {
  if (kind === MEMORY) return { open: openMemory };
  if (kind === LOG) {
    const directory = scratchDirectory();
    return { address: directory, flags: [], open: (options) => openLogStore({ directory, ...options }) };
  }
  const fresh = kind.schemaFor(context);
  const schema = other?.schema ? kind.schemaAt(fresh.url, other.schema) : fresh;
  return { schema, address: schema.url, flags: ['--schema', schema.name], open: () => schema.open() };
}

async function opened(opening) {
  const store = await opening;
  onTestFinished(() => store.close());
  return store;
}

async function enqueueAll(store, queueName = 'mail') {
  const queue = new Queue(queueName, { store });
  const enqueued = await Promise.all(JOBS.map(({ name, options }) => queue.enqueue(name, null, options)));
  return enqueued.map(({ id }) => id);
}

async function command(...words) {
  const { code, err } = await holdfast(words, { now: Date.now });
  expect(code, err).toBe(0);
}

/** Checks the newest job of each name. That changes the jobs, so each route in a store has a queue of its own. */
async function expectOptions(store, queueName = 'mail', drops = {}, jobs = JOBS) {
  // Otherwise, in memory, a time that was counted again would equal one that was kept.
  await clock.advance(1);
  const queue = new Queue(queueName, { store });
  const { rows } = await store.browse({ queue: queueName }, { limit: 200 });
  const problems = new Set();
  for (const { name, optionNames, options } of jobs) {
    const job = await queue.job(rows.find((row) => row.name === name).id);
    for (const option of optionNames) {
      const reason = Object.keys(drops).find((text) => drops[text].includes(option));
      const subject = `${option}, sent ${optionNames.length === 1 ? 'alone' : 'with other options'},`;
      const isKept = await hasOption(job, option, options, queue);
      if (isKept && reason) problems.add(`${subject} was kept, but this route must drop it. ${reason}`);
      if (!isKept && !reason) problems.add(`${subject} was lost. Make this route keep it, or list why it does not.`);
    }
  }
  expect.soft([...problems], `The queue "${queueName}"`).toEqual([]);
}

describe('the examples', () => {
  /** The error for an unknown option lists the valid ones. The compiler ties that list to `JobOptions` and `NewJob`. */
  async function validOptions(queue, options) {
    const error = await queue.enqueueMany([{ name: 'job', payload: null, ...options }]).catch((thrown) => thrown);
    return error.message?.match(/The valid options are: ([\w, ]+)/)?.[1].split(', ') ?? [];
  }

  it('cover every option, including nested ones', async () => {
    const queue = new Queue('mail', { store: await opened(openMemory()) });
    const valid = await validOptions(queue, { unknown: 1 });
    const options = valid.filter((option) => option !== 'name' && option !== 'payload');
    for (const option of [...options]) {
      const nested = await validOptions(queue, { [option]: { unknown: 1 } });
      options.push(...nested.map((field) => `${option}.${field}`));
    }
    const advice = 'Give each option an entry in EXAMPLES in option-examples.ts, then run this file again';
    expect(OPTIONS.toSorted(), advice).toEqual(options.toSorted());
  });

  it('differ from a job without options', async () => {
    const store = await opened(openMemory());
    await new Queue('mail', { store }).enqueueMany(JOBS.map(({ name }) => ({ name, payload: null })));
    await expectOptions(store, 'mail', { 'Nothing was sent, so the example or its check is wrong.': OPTIONS });
  });
});

it.for([MEMORY, LOG, ...DATABASES])('$kind keeps the options, also in a clone or a retry', async (kind, context) => {
  const store = await opened(placeFor(kind, context).open());
  await enqueueAll(store, 'enqueued');
  await expectOptions(store, 'enqueued');

  await Promise.all((await enqueueAll(store, 'cloned')).map((id) => store.clone(id, BY)));
  await expectOptions(store, 'cloned', CLONE_DROPS);

  const ids = await enqueueAll(store, 'retried');
  await store.runNow({ ids }, BY);
  const leased = await store.claim({ queues: ['retried'], limit: ids.length, leaseMs: 60_000, worker: 'w' });
  const error = { class: 'Error', message: 'no' };
  // biome-ignore lint/suspicious/noThenProperty: a field of the store contract, never awaited
  await store.fail(leased.map(({ id, token }) => ({ id, token, error, then: 'dead' })));
  expect(await store.redrive({ ids }, BY)).toMatchObject({ done: ids.length });
  await expectOptions(store, 'retried', RETRY_DROPS);
});

describe('the log keeps the options', () => {
  it('after a restart', async () => {
    const log = placeFor(LOG);
    await using(log.open(), enqueueAll);
    await expectOptions(await opened(log.open()));
  });

  it('after compaction and a restart', async () => {
    const log = placeFor(LOG);
    await using(log.open(), async (store) => {
      const [id] = await enqueueAll(store);
      const { record } = await store.job(id);
      await store.compact();
      expect((await store.job(id)).record.file).not.toBe(record.file);
    });
    await expectOptions(await opened(log.open()));
  });

  it('of a client that connects to its socket', async () => {
    const log = placeFor(LOG);
    await opened(log.open({ shared: true }));
    const client = await opened(connectToLogStore({ directory: log.address }));
    await enqueueAll(client);
    await expectOptions(client);
  });
});

describe('an export and import keeps the options', () => {
  async function openPlace(kind, context) {
    const place = placeFor(kind, context);
    return { ...place, store: await opened(place.open({ shared: true })) };
  }

  async function copy(source, target, queueName) {
    const file = join(scratchDirectory(), 'jobs.jsonl');
    await enqueueAll(source.store, queueName);
    await command('export', source.address, `queue:${queueName}`, '--output', file, ...source.flags);
    await command('import', target.address, file, ...target.flags);
  }

  it.for(DATABASES)('between the log and $kind', async (kind, context) => {
    const [database, log] = [await openPlace(kind, context), await openPlace(LOG)];
    await copy(log, database, 'there');
    await expectOptions(database.store, 'there', IMPORT_DROPS);
    await copy(database, log, 'back');
    await expectOptions(log.store, 'back', IMPORT_DROPS);
  });
});

describe('a move keeps the options', () => {
  async function moved(source, kind, context) {
    const target = placeFor(kind, context, source);
    await source.schema?.forgetWorkers();
    await command('move', source.address, target.address, ...(source.schema ? source : target).flags);
    await source.schema?.drop();
    return target;
  }

  it.for([
    { from: LOG, to: POSTGRES },
    { from: LOG, to: MYSQL },
    { from: POSTGRES, to: MYSQL },
  ])('from $from.kind to $to.kind, and back', async ({ from, to }, context) => {
    const start = placeFor(from, context);
    await using(start.open(), (store) => Promise.all([enqueueAll(store, 'there'), enqueueAll(store, 'back')]));
    const there = await moved(start, to, context);
    await using(there.open(), (store) => expectOptions(store, 'there'));
    const back = await moved(there, from, context);
    await using(back.open(), (store) => expectOptions(store, 'back'));
  });
});

describe('other sources of jobs', () => {
  async function schedule(queue, name, options) {
    await queue.schedule(name, { everyMs: 3_600_000, ...options });
    await queue.runScheduleNow(name);
  }

  function flow(queue, name, options) {
    return new Flows({ store: queue.store }).enqueue({ job: queue.draft(name, null, options) });
  }

  async function spawn({ store, name: queue }, name, options) {
    const parents = new Queue('parents', { store });
    const { id } = await parents.enqueue('parent', null, { maxAttempts: 1 });
    const handler = (_, { step }) => step.spawn('child', [{ queue, name, payload: null, ...options }]);
    const worker = startWorker({ store, queue: parents.name, handler });
    await until(async () => ['scheduled', 'dead'].includes((await parents.job(id)).state));
    await worker.close();
    const { lastError } = await parents.job(id);
    if (lastError) throw new Error(lastError.message);
  }

  async function outbox(queue, name, options) {
    const table = pgOutbox({ connect() {} }, { table: 'outbox' });
    const [, payload, text] = table.insert(name, null, options).values;
    const rows = [{ requestId: name, name, payload, options: text }];
    const { promise, resolve, reject } = Promise.withResolvers();
    const carry = (_, store) =>
      store(rows.splice(0))
        .then(resolve, reject)
        .then(() => 0);
    const relay = startOutboxRelay({
      queue,
      outbox: { codec: table.codec, carry, async retryRefused() {} },
      onError: reject,
    });
    const [rejection] = (await promise.finally(() => relay.close())).values();
    if (rejection) throw rejection;
  }

  async function defaults({ store, name: queue }, name, options) {
    await new Queue(queue, { store, defaults: options }).enqueue(name, null);
  }

  it.for([
    { source: 'an outbox', create: outbox, rejects: {} },
    { source: "a queue's defaults", create: defaults, rejects: DEFAULTS_REJECT },
    { source: 'a schedule', create: schedule, rejects: SCHEDULE_REJECTS },
    { source: 'a flow', create: flow, rejects: FLOW_REJECTS },
    { source: 'step.spawn', create: spawn, rejects: FLOW_REJECTS },
  ])('$source passes each option on, or rejects it', async ({ create, rejects }) => {
    const queue = new Queue('mail', { store: await opened(openMemory()) });
    const rejected = Object.values(rejects).flat();
    const jobs = jobsWithout(rejected);
    for (const { name, options } of jobs) await create(queue, name, options);
    await expectOptions(queue.store, queue.name, {}, jobs);
    for (const option of rejected) {
      await expect(create(queue, 'rejected', EXAMPLES[option])).rejects.toThrow(option.split('.')[0]);
    }
  });
});

it('a request id cannot be repeated with other options', async () => {
  const queue = new Queue('mail', { store: await opened(openMemory()) });
  const examples = Object.entries({ 'no option': {}, ...EXAMPLES });
  for (const [requestId, options] of examples) {
    const first = await queue.enqueue('job', null, { ...options, requestId });
    for (const [name, other] of examples) {
      const result = await queue.enqueue('job', null, { ...other, requestId }).catch((error) => error.name);
      const advice = `The hash in requests.ts must distinguish ${name} from ${requestId}`;
      expect(result, advice).toEqual(name === requestId ? first : 'RequestMismatchError');
    }
  }
});
