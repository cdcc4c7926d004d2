import { randomBytes } from 'node:crypto';
import { hostname, machine, type } from 'node:os';
import type { JobError, QueuePause, QueueSummary } from '@holdfast/contract';
import { STORE_LIMITS } from '@holdfast/contract/internal';
import { LruMap } from '@holdfast/core/internal';
import type { GatewayParts } from '../protocol-server.js';
import { COMMAND_NAMES, type CommandName, TUBE_NAME } from './command-reader.js';
import { DEFAULT_TUBE, STATE_NAMES, ttrMsOf, type VisibleJob, type VisibleState } from './jobs.js';
import type { Fields } from './replies.js';

/** The errors of failed attempts. `stats-job` counts them in the job's history. */
export const RELEASED: JobError = {
  class: 'Released',
  message: 'A beanstalkd client released the job.',
  origin: 'client',
};
export const BURIED: JobError = {
  class: 'Buried',
  message: 'A beanstalkd client buried the job.',
  origin: 'client',
  endedBy: 'unrecoverable',
};

const STATES = Object.keys(STATE_NAMES) as VisibleState[];
const NO_JOBS = { ready: 0, leased: 0, scheduled: 0, dead: 0 };
const COUNTED_TUBES_MAX = 10_000;
const NO_COMMANDS = { 'total-jobs': 0, 'cmd-delete': 0, 'cmd-pause-tube': 0 };
const BINLOG_FIELDS = ['oldest-index', 'current-index', 'records-migrated', 'records-written', 'max-size'];

export interface ClientStatus {
  used: string;
  readonly watched: ReadonlySet<string>;
  isProducer: boolean;
  isWorker: boolean;
  isWaiting: boolean;
}

interface Tube {
  readonly name: string;
  readonly counts: Readonly<Record<VisibleState, number>>;
  readonly paused?: QueuePause | undefined;
}

/** Job counts come from the store. Connections and commands are those of this gateway. */
export class Statistics {
  readonly #parts: GatewayParts;
  readonly #id = randomBytes(8).toString('hex');
  readonly #startedAtMs: number;
  readonly #clients = new Set<ClientStatus>();
  readonly #commands = new Map<CommandName, number>();
  /** Only for queues that exist in the store. */
  readonly #tubeCounters = new LruMap<string, typeof NO_COMMANDS>(COUNTED_TUBES_MAX);
  #totalJobs = 0;
  #totalConnections = 0;

  constructor(parts: GatewayParts) {
    this.#parts = parts;
    this.#startedAtMs = parts.clock.monotonicMs();
  }

  addClient(client: ClientStatus): void {
    this.#clients.add(client);
    this.#totalConnections++;
  }

  removeClient(client: ClientStatus): void {
    this.#clients.delete(client);
  }

  countCommand(name: CommandName): void {
    this.#commands.set(name, (this.#commands.get(name) ?? 0) + 1);
  }

  countInTube(tube: string, counter: keyof typeof NO_COMMANDS): void {
    if (!this.#tubeCounters.get(tube)) this.#tubeCounters.set(tube, { ...NO_COMMANDS }, 1);
    this.#tubeCounters.get(tube)![counter]++;
    if (counter === 'total-jobs') this.#totalJobs++;
  }

  /** An allowed tube exists while it has jobs, or is paused, configured, used or watched. */
  async tubes(only?: string): Promise<Tube[]> {
    const { store, queues } = this.#parts;
    const isAllowed = (name: string): boolean => TUBE_NAME.test(name) && queues.get(name) !== undefined;
    if (only !== undefined && !isAllowed(only)) return [];
    const stored = (await store.queues(only === undefined ? undefined : [only])).filter(({ name }) => isAllowed(name));
    const tubes = new Map<string, Tube>();
    for (const summary of stored) {
      const { name, paused } = summary;
      const counts = await this.#visibleCounts(summary);
      if (paused || STATES.some((state) => counts[state] > 0)) tubes.set(name, { name, counts, paused });
    }
    const inUse = [...this.#clients].flatMap(({ used, watched }) => [used, ...watched]);
    const names = [DEFAULT_TUBE, ...queues.configured, ...tubes.keys(), ...inUse];
    const selected = new Set(names.filter((name) => only === undefined || name === only));
    return [...selected].filter(isAllowed).map((name) => tubes.get(name) ?? { name, counts: NO_JOBS });
  }

  ofJob(number: number, job: VisibleJob): Fields {
    const nowMs = this.#parts.clock.now();
    const queuedAtMs = job.attemptLog.findLast(({ endedAtMs }) => endedAtMs)?.endedAtMs ?? job.enqueuedAtMs;
    return {
      id: number,
      tube: job.queue,
      state: STATE_NAMES[job.state],
      pri: job.priority,
      age: seconds(nowMs - job.enqueuedAtMs),
      delay: job.state === 'scheduled' ? Math.max(0, Math.round((job.runAtMs - queuedAtMs) / 1000)) : 0,
      ttr: seconds(ttrMsOf(job)),
      'time-left': seconds(job.state === 'scheduled' ? job.runAtMs - nowMs : (job.lease?.remainingMs ?? 0)),
      file: 0,
      reserves: job.attempts,
      timeouts: sum(job.attemptLog, ({ outcome }) => outcome === 'leaseExpired'),
      releases: sum(job.attemptLog, ({ error }) => error?.class === RELEASED.class),
      buries: sum(job.attemptLog, ({ error }) => error?.class === BURIED.class),
      kicks: sum(job.acts, ({ act }) => act === 'redrive' || act === 'runNow'),
    };
  }

  ofTube(tube: Tube): Fields {
    const { name, paused } = tube;
    const untilMs = paused ? (paused.untilMs ?? paused.sinceMs + STORE_LIMITS.delayMsMax) : 0;
    return {
      name,
      ...jobCounts([tube]),
      ...(this.#tubeCounters.get(name) ?? NO_COMMANDS),
      'current-using': sum(this.#clients, ({ used }) => used === name),
      'current-watching': sum(this.#clients, ({ watched }) => watched.has(name)),
      'current-waiting': sum(this.#clients, ({ watched, isWaiting }) => isWaiting && watched.has(name)),
      pause: seconds(untilMs - (paused?.sinceMs ?? 0)),
      'pause-time-left': seconds(untilMs - this.#parts.clock.now()),
    };
  }

  async ofServer(): Promise<Fields> {
    const tubes = await this.tubes();
    const commands = COMMAND_NAMES.filter((name) => name !== 'quit' && name !== 'kick-job');
    const { user, system } = process.cpuUsage();
    return {
      ...jobCounts(tubes),
      ...Object.fromEntries(commands.map((name) => [`cmd-${name}`, this.#commands.get(name) ?? 0])),
      'job-timeouts': 0,
      'total-jobs': this.#totalJobs,
      'max-job-size': STORE_LIMITS.payloadBytesMax,
      'current-tubes': tubes.length,
      'current-connections': this.#clients.size,
      'current-producers': sum(this.#clients, ({ isProducer }) => isProducer),
      'current-workers': sum(this.#clients, ({ isWorker }) => isWorker),
      'current-waiting': sum(this.#clients, ({ isWaiting }) => isWaiting),
      'total-connections': this.#totalConnections,
      pid: process.pid,
      // Clients choose their commands by the version of beanstalkd.
      version: '"1.12"',
      'rusage-utime': (user / 1e6).toFixed(6),
      'rusage-stime': (system / 1e6).toFixed(6),
      uptime: seconds(this.#parts.clock.monotonicMs() - this.#startedAtMs),
      ...Object.fromEntries(BINLOG_FIELDS.map((field) => [`binlog-${field}`, 0])),
      draining: false,
      id: this.#id,
      hostname: hostname(),
      os: type(),
      platform: machine(),
    };
  }

  async #visibleCounts({ name: queue, counts }: QueueSummary): Promise<Tube['counts']> {
    const { store, queues } = this.#parts;
    const names = queues.get(queue)?.options.names;
    if (names === undefined) return counts;
    const visible = { ...NO_JOBS };
    for (const state of STATES.filter((one) => counts[one] > 0)) {
      const reads = [...new Set(names)].map((name) => store.browse({ queue, state, name }, { limit: 1 }));
      visible[state] = sum(await Promise.all(reads), ({ total }) => total.value);
    }
    return visible;
  }
}

function jobCounts(tubes: readonly Tube[]): Fields {
  // Stores do not count jobs by priority.
  const fields: Fields = { 'current-jobs-urgent': 0 };
  for (const state of STATES) fields[`current-jobs-${STATE_NAMES[state]}`] = sum(tubes, ({ counts }) => counts[state]);
  return fields;
}

function sum<Item>(items: Iterable<Item>, amountOf: (item: Item) => number | boolean): number {
  return [...items].reduce((total, item) => total + Number(amountOf(item)), 0);
}

function seconds(ms: number): number {
  return Math.max(0, Math.floor(ms / 1000));
}
