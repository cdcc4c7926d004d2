import type { Attempt, RetentionOptions } from '@holdfast/contract';
import { checkedRetention } from '@holdfast/contract/internal';
import { expect } from 'vitest';
import { LIMITS } from '../../../src/log-store/bounds.js';
import { formatToken, parseToken } from '../../../src/log-store/identity.js';
import { EngineHarness, type HarnessOptions, SHAPE } from './engine-harness.js';
import { commit, put } from './entry-harness.js';
import { expectEqual } from './expect-equal.js';
import { BACKOFF_MS, delayOf, type NaiveAction, NaiveEngine, type NaiveTime, targetOf } from './naive-engine.js';
import type { NaiveJob } from './naive-job.js';
import type { Operation } from './operations.js';

const ENDED = { count: 3, ageMs: 4000 };
const RETENTION: RetentionOptions = {
  completed: ENDED,
  cancelled: ENDED,
  dead: { count: 4, ageMs: 6000 },
  queues: { b: { completed: { ageMs: null }, dead: { count: 2, ageMs: null } } },
};
const NO_PAUSE = { sinceMs: undefined, untilMs: undefined };

/** Applies the same operations to an engine and to its model, and throws if they differ. */
export class ModelRun {
  readonly harness: EngineHarness;
  readonly model = new NaiveEngine(checkedRetention(RETENTION));
  /** Every lease issued so far. */
  readonly #handles: { readonly id: number; readonly token: number }[] = [];
  #lastToken = 0;
  #payloads = 0;
  readonly #compactionProblems: string[] = [];

  movedJobs = 0;
  sawFollower = false;

  constructor(seed: number, sizes: HarnessOptions = { segmentBytes: 64 * 1024 }) {
    this.harness = new EngineHarness({ seed, retention: RETENTION, ...sizes });
  }

  step(operation: Operation): void {
    this.#apply(operation);
    this.compare();
    this.#compareDetails();
    expect(this.#compactionProblems).toEqual([]);
  }

  /** Checks that job states match the model, and that the counters match a recount. */
  compare(): void {
    const rows = this.#rows();
    const modelled = this.model.jobs.map((job) => ({
      id: this.harness.text(job.id),
      state: job.state,
      suspended: job.suspended,
      attempts: job.attempts,
      priority: job.priority,
      runAtMs: job.runAtMs,
      expiresAtMs: job.expiresAtMs,
      token: job.state === 'leased' ? job.token : undefined,
    }));
    expectEqual(rows, modelled);
    const queues = this.harness.engine.queues();
    expectEqual(
      this.harness.engine.namedQueues(['b', 'none']),
      queues.filter(({ name }) => name === 'b'),
    );
    for (const { name, counts, retrying, suspended = 0, paused } of queues) {
      const pause = this.model.pauses.get(name);
      const held = pause?.holds === true ? { sinceMs: pause.sinceMs, untilMs: pause.untilMs } : {};
      expectEqual({ sinceMs: paused?.sinceMs, untilMs: paused?.untilMs }, { ...NO_PAUSE, ...held });
      const jobs = this.model.jobs.filter(({ queue }) => queue === name);
      for (const [state, count] of Object.entries(counts)) {
        expectEqual([name, state, count], [name, state, jobs.filter((job) => job.state === state).length]);
      }
      expectEqual(retrying, jobs.filter(({ state, attempts }) => state === 'scheduled' && attempts > 0).length);
      expectEqual(suspended, jobs.filter((job) => job.suspended).length);
    }
  }

  /** Checks that each segment's live bytes match its jobs' records, and that notes and followers match. */
  #compareDetails(): void {
    const { engine } = this.harness;
    const { segments, compaction } = engine.storage();
    const counted = new Map(segments.map(({ file }) => [file, 0]));
    for (const job of this.model.jobs) {
      const { id, notes, suspended } = job;
      const { record, attemptLog, follows } = engine.job(this.harness.text(id))!;
      expectEqual(follows, suspended ? this.harness.text(this.model.earlierHolder(job)!.id) : undefined);
      if (suspended) this.sawFollower = true;
      counted.set(record!.file, counted.get(record!.file)! + record!.bytes);
      expectEqual(attemptLog.map(shownNotes), notes.shown());
    }
    expectEqual(
      new Map(segments.map(({ file, liveBytes, rememberedBytes }) => [file, liveBytes! - rememberedBytes!])),
      counted,
    );
    this.movedJobs = Math.max(this.movedJobs, compaction!.movedJobs);
  }

  #rows() {
    const { rows } = this.harness.engine.browse({}, { limit: 200 });
    return rows.toReversed().map(({ id, state, suspended, attempts, priority, runAtMs, expiresAtMs = 0, lease }) => ({
      id,
      state,
      suspended: suspended === true,
      attempts,
      priority,
      runAtMs,
      expiresAtMs,
      token: lease === undefined ? undefined : parseToken(lease.token),
    }));
  }

  #apply(operation: Operation): void {
    const { harness, model } = this;
    switch (operation.type) {
      case 'enqueue':
        this.#enqueue(operation.specs);
        break;
      case 'claim':
        this.#claim(operation);
        break;
      case 'ack': {
        const handles = operation.picks.map((pick) => this.#handle(pick));
        expect(harness.ack(...handles)).toEqual(model.ack(handles, this.#time));
        break;
      }
      case 'fail':
        this.#fail(operation.pick, operation.ending);
        break;
      case 'release': {
        const handle = this.#handle(operation.pick);
        const { delayMs } = operation;
        expect(harness.release({ ...handle, delayMs })).toEqual([
          model.release(handle.id, handle.token, delayMs, this.#time),
        ]);
        break;
      }
      case 'extend': {
        const handle = this.#handle(operation.pick);
        const { leaseMs } = operation;
        expect(harness.extend({ ...handle, leaseMs })).toEqual([
          model.extend(handle.id, handle.token, leaseMs, this.#time),
        ]);
        break;
      }
      case 'note': {
        const handle = this.#handle(operation.pick);
        const { progress, lines, droppedLines } = operation.note;
        const note = { progress, lines: lines.map((text) => ({ atMs: this.#time.wallMs, text })), droppedLines };
        expect(harness.note({ ...handle, note })).toEqual([model.note(handle.id, handle.token, operation.note)]);
        break;
      }
      case 'redrive':
        this.#redrive(operation.picks);
        break;
      case 'action':
        this.#operate(operation);
        break;
      case 'clone': {
        const job = model.jobs[operation.pick % Math.max(1, model.jobs.length)];
        if (job !== undefined) expect(harness.clone(job.id)).toBe(model.clone(job, this.#time));
        else expect(harness.clone(4711)).toBeUndefined();
        break;
      }
      case 'pause': {
        const { sinceMs, untilMs } = harness.pause(operation.queue, operation.forMs);
        expect({ sinceMs, untilMs, holds: true }).toEqual(model.pause(operation.queue, operation.forMs, this.#time));
        break;
      }
      case 'resume':
        expect(harness.resume(operation.queue)).toBe(model.resume(operation.queue));
        break;
      case 'advance':
        this.#advance(operation.ms);
        break;
      case 'compact':
        this.#compact();
        break;
      case 'setWall':
        harness.clock.setWall(operation.byMs);
        harness.settle();
        break;
      default:
        this.#reopen(operation.how);
    }
    model.due(this.#time);
  }

  get #time(): NaiveTime {
    return { wallMs: this.harness.clock.now(), monotonicMs: this.harness.clock.monotonicMs() };
  }

  #enqueue(specs: Extract<Operation, { type: 'enqueue' }>['specs']): void {
    const backoff = { kind: 'fixed' as const, baseMs: BACKOFF_MS, maxMs: BACKOFF_MS, jitter: 'none' as const };
    const named = specs.map((spec) => ({ ...spec, payload: `<payload ${++this.#payloads}>` }));
    const results = this.harness.tryEnqueue(
      ...named.map(({ delayMs, expiresInMs, dedupe, payload, ...spec }) => ({
        shape: { ...SHAPE, ...spec, backoff },
        ...{ delayMs, expiresInMs, dedupe, payload },
      })),
    );
    expect(results).toEqual(this.model.enqueue(named, this.#time));
  }

  #claim({ queues, names, limit, leaseMs, mark }: Extract<Operation, { type: 'claim' }>): void {
    const jobs = this.harness.claim({ queues, names, limit, leaseMs });
    const wanted = this.model.claimable(queues, names, limit);
    const facts = ({ id, attempts, payload }: NaiveJob) => ({ id, attempt: attempts + 1, payload });
    expect(jobs.map(({ id, attempt, payload }) => ({ id, attempt, payload }))).toEqual(wanted.map(facts));
    for (const [index, job] of jobs.entries()) {
      expect(job.token).toBeGreaterThan(this.#lastToken);
      this.#lastToken = job.token;
      this.model.lease(wanted[index]!, job.token, this.#time.monotonicMs + leaseMs);
      this.#handles.push({ id: job.id, token: job.token });
      if (mark === undefined || !wanted[index]!.takesKey) continue;
      const lease = { id: this.harness.text(job.id), token: formatToken(job.token) };
      commit(this.harness, { writes: [put('none', null)], mark: { ...lease, state: mark } });
      wanted[index]!.mark = mark;
    }
  }

  #fail(pick: number, ending: 'backoff' | 'dead' | 'cancel' | number): void {
    const handle = this.#handle(pick);
    const result = this.harness.fail(handle, typeof ending === 'number' ? { retryInMs: ending } : ending);
    expect(result).toEqual([this.model.fail(handle.id, handle.token, ending, this.#time)]);
  }

  #redrive(picks: readonly number[] | 'all'): void {
    const { jobs } = this.model;
    const chosen = picks === 'all' ? jobs : [...new Set(picks.map((pick) => jobs[pick % Math.max(1, jobs.length)]!))];
    const wanted = chosen.filter((job) => job !== undefined);
    const done = this.model.redrive(wanted, picks !== 'all' && wanted.length === 1, this.#time);
    const selection =
      picks === 'all' ? { all: { state: 'dead' as const } } : { ids: wanted.map(({ id }) => this.harness.text(id)) };
    expect(this.harness.act('redrive', selection).done).toBe(done);
  }

  #operate({ kind, priority, on }: Extract<Operation, { type: 'action' }>): void {
    const { jobs } = this.model;
    const chosen =
      'state' in on
        ? jobs.filter(
            ({ state, queue, name }) =>
              state === on.state && queue === (on.queue ?? queue) && name === (on.name ?? name),
          )
        : [...new Set(on.map((pick) => jobs[pick % Math.max(1, jobs.length)]!))].filter((job) => job !== undefined);
    const selection = 'state' in on ? { all: on } : this.harness.ids(...chosen.map(({ id }) => id));
    const outcome = this.harness.act(jobAction(kind, priority, this.#time.wallMs), selection);
    expect(outcome).toEqual(this.model.act(kind, priority, chosen, this.#time));
  }

  /** Later operations run during the compaction. Afterwards, no file may hold a payload deleted before it. */
  #compact(): void {
    const live = new Set(this.model.jobs.map(({ payload }) => payload));
    const all = Array.from({ length: this.#payloads }, (_, index) => `<payload ${index + 1}>`);
    this.harness.engine.compact((error) => {
      if (error?.code === 'STORE_CLOSED') return;
      const stored = this.harness.storedText();
      const left = all.filter((payload) => !live.has(payload) && stored.includes(payload));
      this.#compactionProblems.push(...(error ? [error.message] : left));
    });
    this.harness.settle();
  }

  /** Advances the model through each lease expiry, job expiry and retention deadline in order. */
  #advance(ms: number): void {
    const { model } = this;
    const { wallMs, monotonicMs } = this.#time;
    const endMs = monotonicMs + ms;
    for (let nowMs = monotonicMs; nowMs <= endMs;) {
      const time = { wallMs: wallMs + nowMs - monotonicMs, monotonicMs: nowMs };
      for (let job = model.nextExpiry(nowMs); job !== undefined; job = model.nextExpiry(nowMs)) {
        model.expire(job, time.wallMs);
      }
      model.due(time);
      const leaseMs = model.nextExpiry(endMs)?.deadlineMs ?? Number.POSITIVE_INFINITY;
      nowMs = Math.max(nowMs + 1, Math.min(leaseMs, monotonicMs + model.nextWallMs() - wallMs));
    }
    this.harness.advance(ms);
  }

  #reopen(how: 'closed' | 'killed' | 'crashed'): void {
    if (how === 'crashed') this.#becomeDurable();
    this.harness.reopen(how);
    this.model.reopen(this.#time);
    this.harness.settle();
  }

  /** Advances time until all writes are synced. Repeats if a timer fired and wrote more records in that time. */
  #becomeDurable(): void {
    const windowMs = LIMITS.lazySyncMs + 1;
    let writes = true;
    while (writes) {
      const { wallMs, monotonicMs } = this.#time;
      writes =
        this.model.nextExpiry(monotonicMs + windowMs) !== undefined || this.model.nextWallMs() <= wallMs + windowMs;
      this.#advance(windowMs);
    }
  }

  /** Picks a current or past lease, or an invalid one if there are none yet. */
  #handle(pick: number): { readonly id: number; readonly token: number } {
    return this.#handles[pick % Math.max(1, this.#handles.length)] ?? { id: 4711, token: 1 };
  }
}

function shownNotes({ progress, lines = [], droppedLines = 0 }: Attempt) {
  return { progress, lines: lines.map(({ text }) => text), droppedLines };
}

function jobAction(kind: NaiveAction, priority: number, nowMs: number): Parameters<EngineHarness['act']>[0] {
  if (kind === 'reschedule') return { kind, runAtMs: nowMs + delayOf(priority) };
  if (kind === 'reprioritise') return { kind, priority };
  return kind === 'transfer' ? { kind, queue: targetOf(priority) } : kind;
}
