import type { JobState, LimitSettings, LimitTarget } from '@holdfast/contract';
import { limitKey } from '@holdfast/contract/internal';
import { expect } from 'vitest';
import type { ClaimedJob, EngineClaim } from '../../../../src/log-store/engine/engine-calls.js';
import { parseId } from '../../../../src/log-store/identity.js';
import { captureIn, EngineHarness, newCapture, SHAPE } from '../engine-harness.js';
import { setLimits } from '../limit-harness.js';
import { type LimitOperation, QUEUES } from './limit-operations.js';
import { type Effect, LimitOracle, type SeenJob } from './limit-oracle.js';

type Of<Kind> = Extract<LimitOperation, { kind: Kind }>;
type Claim = Pick<EngineClaim, 'queues' | 'names' | 'limit' | 'waitMs'>;

const STATES: readonly JobState[] = ['scheduled', 'ready', 'leased', 'dead'];
const REPLACING = { onConflict: 'replace', forMs: 0 } as const;
/** Longer than any hold, pause or wait in a line. */
const STALL_MS = 10_000;

/** Applies operations to an engine, and checks every start and every empty or waiting claim against the oracle. */
export class LimitRun {
  readonly harness: EngineHarness;
  readonly seen = { starts: 0, blockedClaims: 0 };
  readonly #oracle = new LimitOracle();
  readonly #costs = new Map<number, number>();
  readonly #tokens = new Map<number, number>();
  readonly #waiting = new Set<Claim>();
  readonly #started: { readonly job: ClaimedJob; readonly atMs: number }[] = [];
  #lastId = 0;

  constructor(seed: number, segmentBytes: number) {
    const retention = { dead: { count: 2 } };
    this.harness = new EngineHarness({ seed, segmentBytes, compactionStepJobs: 1, retention });
  }

  step(operation: LimitOperation): void {
    const before = this.#oracle.jobs;
    this.#apply(operation);
    this.#check();
    if (operation.kind === 'act' || operation.kind === 'redrive') return;
    if (operation.kind === 'reopen' && operation.how === 'crashed') return;
    const spared = before.filter((job) => job.state === 'dead' && job.group && this.#oracle.holdsDeadJobs(job.queue));
    for (const { id } of spared) expect(this.harness.state(id), `dead job ${id}`).toBe('dead');
  }

  /** Whatever has happened, workers with separate queues must be able to finish all jobs. */
  drain(): void {
    this.step({ kind: 'reopen', how: 'closed' });
    for (let idleMs = 0; this.#oracle.jobs.length > 0;) {
      expect(idleMs, 'the time without a start').toBeLessThan(STALL_MS);
      const { starts } = this.seen;
      this.harness.act('remove', { all: { state: 'dead' } });
      this.#check();
      const leased = this.#oracle.jobs.filter(({ state }) => state === 'leased');
      this.harness.ack(...leased.map(({ id }) => ({ id, token: this.#tokens.get(id)! })));
      this.#check();
      for (const queue of QUEUES) {
        const isWaiting = [...this.#waiting].some(({ queues }) => queues[0] === queue);
        if (!isWaiting) this.#claim({ queues: [queue], limit: 4, waitMs: 60_000 });
      }
      this.step({ kind: 'wait', ms: 1000 });
      idleMs = this.seen.starts > starts ? 0 : idleMs + 1000;
    }
  }

  #apply(operation: LimitOperation): void {
    if (operation.kind === 'enqueue') this.#enqueue(operation);
    else if (operation.kind === 'claim') this.#claim(operation);
    else if (operation.kind === 'end' || operation.kind === 'release') this.#settle(operation);
    else if (operation.kind === 'act' || operation.kind === 'redrive') this.#act(operation);
    else if (operation.kind === 'set') this.#set(operation.target, operation.settings as LimitSettings | null);
    else if (operation.kind === 'pauseGroup') this.#pauseGroup(operation);
    else if (operation.kind === 'clearHold') this.#clearHold(operation);
    else if (operation.kind === 'wait') this.harness.advance(operation.ms);
    else this.#reopen(operation);
  }

  #pauseGroup({ queue, group, forMs }: Of<'pauseGroup'>): void {
    const sinceMs = this.harness.clock.now();
    this.#set({ kind: 'group', queue, group }, { paused: { actor: 'olga', sinceMs, untilMs: sinceMs + forMs } });
  }

  #enqueue(operation: Of<'enqueue'>): void {
    // The oracle does not know when a correction takes effect, so no call has the key of a running job.
    const running = this.#oracle.jobs.filter(({ state }) => state === 'leased');
    const keys = running.map(({ id, queue }) => `${queue} ${this.harness.job(id)!.dedupeKey ?? ''}`);
    const jobs = operation.jobs.filter(({ queue, dedupeKey }) => !keys.includes(`${queue} ${dedupeKey}`));
    if (jobs.length === 0) return;
    const ids = this.harness.enqueue(
      ...jobs.map(({ queue, name, priority, dedupeKey, ...job }) => ({
        ...job,
        shape: { ...SHAPE, queue, name, priority },
        dedupe: dedupeKey === undefined ? undefined : { ...REPLACING, key: dedupeKey },
      })),
    );
    for (const id of ids) this.#costs.set(id, this.harness.job(id)!.cost ?? 1);
    for (const [index, id] of ids.entries()) {
      if (id > this.#lastId) this.#lastId = id;
      else if (jobs[index]!.group !== undefined) this.#oracle.positions.set(id, ++this.#lastId);
    }
  }

  #claim(request: Claim): void {
    const { engine, clock } = this.harness;
    const claim = { ...request };
    const { starts } = this.seen;
    this.#waiting.add(claim);
    this.#oracle.claims.push(claim);
    engine.claim({ ...claim, leaseMs: 3_600_000, worker: 'worker' }, (_, jobs = []) => {
      this.#waiting.delete(claim);
      this.#started.push(...jobs.map((job) => ({ job, atMs: clock.now() })));
    });
    this.harness.settle();
    this.#check();
    if (this.seen.starts === starts) this.#expectBlocked(claim);
  }

  #settle(operation: Of<'end' | 'release'>): void {
    const job = this.#pick(operation.pick, 'leased');
    if (job === undefined) return;
    const lease = { id: job.id, token: this.#tokens.get(job.id)! };
    if (operation.kind === 'release') {
      const { hold } = operation;
      if (hold !== undefined) this.#oracle.hold(job, this.#attemptIndex(job.id), hold, this.harness.clock.now());
      this.harness.release({ ...lease, hold });
    } else if (operation.how === 'ack') this.harness.ack(lease);
    else this.harness.fail(lease, operation.how);
  }

  #act(operation: Of<'act' | 'redrive'>): void {
    const job = this.#pick(operation.pick, operation.kind === 'redrive' ? 'dead' : undefined);
    if (job === undefined) return;
    const rejoins = job.group !== undefined && this.#oracle.groupDefaults(job.queue).onDead === 'continue';
    if (operation.kind === 'redrive' && rejoins) this.#oracle.positions.set(job.id, ++this.#lastId);
    const action = operation.kind === 'act' ? operation.action : { kind: 'redrive' };
    const time = 'delayMs' in action && { runAtMs: this.harness.clock.now() + action.delayMs };
    this.harness.act({ ...action, ...time }, this.harness.ids(job.id));
  }

  #set(target: LimitTarget, settings: LimitSettings | null): void {
    this.#oracle.set(target, settings);
    setLimits(this.harness, target, settings);
  }

  #clearHold({ pick }: Of<'clearHold'>): void {
    const { holds } = this.#oracle;
    const scope = holds[pick % holds.length]?.scope;
    if (scope === undefined) return;
    const cleared = holds.filter((hold) => limitKey(hold.scope) === limitKey(scope));
    this.#oracle.holds = holds.filter((hold) => !cleared.includes(hold));
    const result = newCapture<boolean>();
    this.harness.engine.clearHold(scope, captureIn(result));
    this.harness.settle();
    if (cleared.some(({ isOptional }) => isOptional)) return;
    expect(result.value).toBe(cleared.some(({ untilMs }) => untilMs > this.harness.clock.now()));
  }

  #reopen({ how }: Of<'reopen'>): void {
    const { harness } = this;
    const oracle = this.#oracle;
    const before = oracle.jobs;
    harness.reopen(how);
    this.#waiting.clear();
    oracle.claims = [];
    if (how !== 'crashed') {
      const dead = this.#listJobs().filter(({ state }) => state === 'dead');
      expect(
        before.map(({ id }) => id),
        'no deleted job returns',
      ).toEqual(expect.arrayContaining(dead.map(({ id }) => id)));
      return;
    }
    // A power failure can lose the last claims and releases, but only together with their starts and holds.
    const attemptOf = ({ id, attemptIndex }: Effect) => harness.job(id)?.attemptLog[attemptIndex];
    for (const start of oracle.starts) start.isOptional ||= attemptOf(start)?.startedAtMs !== start.atMs;
    for (const hold of oracle.holds) hold.isOptional ||= attemptOf(hold)?.outcome !== 'released';
  }

  #attemptIndex(id: number): number {
    return this.harness.job(id)!.attemptLog.length - 1;
  }

  #check(): void {
    const oracle = this.#oracle;
    oracle.jobs = this.#listJobs();
    for (const { queue, cost } of oracle.jobs) if (cost > 1) oracle.costlyQueues.add(queue);
    for (const { job, atMs } of this.#started.splice(0)) {
      this.seen.starts++;
      this.#tokens.set(job.id, job.token);
      const broken = oracle.start(oracle.jobs.find(({ id }) => id === job.id)!, this.#attemptIndex(job.id), atMs);
      expect(broken, `the limits that job ${job.id} broke`).toEqual([]);
    }
    for (const claim of this.#waiting) this.#expectBlocked(claim);
  }

  #expectBlocked({ queues, names }: Claim): void {
    const oracle = this.#oracle;
    const offering = queues.filter((queue) => oracle.mustOffer(queue, names, this.harness.clock.now()));
    expect(offering, 'the queues that should have offered a job').toEqual([]);
    if (oracle.jobs.some(({ queue, state }) => state === 'ready' && queues.includes(queue))) this.seen.blockedClaims++;
  }

  #listJobs(): SeenJob[] {
    const { engine } = this.harness;
    return STATES.flatMap((state) => engine.browse({ state }, { limit: 200 }).rows).map((row) => {
      const { queue, name, state, priority, group } = row;
      const id = parseId(engine.storeTag, row.id)!;
      return { id, queue, name, state, priority, group, cost: this.#costs.get(id) ?? 1 };
    });
  }

  #pick(pick: number, state: JobState | undefined): SeenJob | undefined {
    const jobs = this.#oracle.jobs.filter((job) => job.state === (state ?? job.state));
    return jobs[pick % jobs.length];
  }
}
