import { STORE_LIMITS } from '@holdfast/contract/internal';
import { CommandError } from '../command-error.js';
import { EXIT } from '../exit-code.js';
import type { RedisConnection } from './redis-connection.js';

const LISTS = ['active', 'wait', 'paused'] as const;
/** The keys that hold unfinished jobs, in the order in which BullMQ would run them. */
export const UNFINISHED = [...LISTS, 'prioritized', 'delayed', 'waiting-children'] as const;
export type SourceState = (typeof UNFINISHED)[number] | 'failed';

/**
 * `atm` abbreviates `attemptsMade`, `rjk` is the key of a scheduler, `defa` is a deferred failure, and `deid` is a
 * deduplication id.
 */
const FIELDS = [
  'name',
  'opts',
  'timestamp',
  'priority',
  'atm',
  'attemptsMade',
  'failedReason',
  'stacktrace',
  'parentKey',
  'rjk',
  'defa',
  'deid',
  'data',
] as const;
const PARENT_KEYS = ['dependencies', 'processed', 'failed', 'unsuccessful'];
const BATCH_JOBS = 500;
const BATCH_BYTES = 4 * 1024 * 1024;

interface Member {
  readonly id: string;
  /** 0 in a list. */
  readonly score: number;
  readonly dataBytes: number;
}

export interface SourceJob extends Member {
  readonly state: SourceState;
  readonly hasChildren: boolean;
  /** Set while the job holds its `deduplication.id`. */
  readonly deduplicationId?: string;
  /** Oversized `data` is not read. */
  readonly fields: Partial<Record<(typeof FIELDS)[number], string>>;
}

const isList = (state: string) => LISTS.some((list) => list === state);

/** Finds all queues with the prefix, by name. */
export async function findQueues(redis: RedisConnection, prefix: string): Promise<SourceQueue[]> {
  // Every user may run HELLO, but Redis 5 does not have it.
  const greeting = await redis.one<unknown[]>('hello', 2).catch((): unknown[] => []);
  if (greeting.includes('cluster') && !/\{.+\}/.test(prefix)) {
    const nextStep = 'Nothing was changed. Only a --prefix with a hash tag, such as {bull}, can be read from a node.';
    throw new CommandError(EXIT.rejected, 'Other nodes of this Redis Cluster may hold more queues.', nextStep);
  }
  const names = new Set<string>();
  for (const suffix of [':meta', ':id']) {
    const pattern = `${prefix.replace(/[\\*?[\]]/g, '\\$&')}:*${suffix}`;
    let cursor = '0';
    do {
      const [next, keys] = await redis.one<[string, string[]]>('scan', cursor, 'MATCH', pattern, 'COUNT', 5000);
      for (const key of keys) names.add(key.slice(prefix.length + 1, -suffix.length));
      cursor = next;
    } while (cursor !== '0');
  }
  const queues: SourceQueue[] = [];
  for (const name of [...names].sort()) {
    const queue = new SourceQueue(redis, prefix, name);
    // The key of a job or scheduler can also end in `:id`.
    if (!name.includes(':') || (await queue.count()) > 0) queues.push(queue);
  }
  return queues;
}

/** Reads the raw keys of a BullMQ queue. BullMQ's own getters write, and so need more than a read-only user. */
export class SourceQueue {
  readonly name: string;
  /** The start of all its Redis keys. */
  readonly key: string;
  readonly #redis: RedisConnection;

  constructor(redis: RedisConnection, prefix: string, name: string) {
    this.#redis = redis;
    this.name = name;
    this.key = `${prefix}:${name}:`;
  }

  async count(states: readonly (SourceState | 'completed')[] = [...UNFINISHED, 'failed']): Promise<number> {
    const counts = await this.#redis.all<number>(
      states.map((state) => [isList(state) ? 'llen' : 'zcard', this.key + state]),
    );
    return counts.reduce((sum, count) => sum + count, 0);
  }

  async isPaused(): Promise<boolean> {
    const flags = await this.#redis.all([
      ['hexists', `${this.key}meta`, 'paused'],
      ['exists', `${this.key}meta-paused`],
    ]);
    return flags.includes(1);
  }

  async lockedJob(): Promise<string | undefined> {
    const ids = await this.#redis.one<string[]>('lrange', `${this.key}active`, 0, -1);
    const locks = await this.#redis.all(ids.map((id) => ['exists', `${this.key}${id}:lock`]));
    return ids[locks.indexOf(1)];
  }

  async schedulers(): Promise<[key: string, fields: Record<string, string>][]> {
    const keys = await this.#redis.one<string[]>('zrange', `${this.key}repeat`, 0, -1);
    const hashes = await this.#redis.all<Record<string, string>>(
      keys.map((key) => ['hgetall', `${this.key}repeat:${key}`]),
    );
    return keys.map((key, index) => [key, hashes[index]!]);
  }

  /** Yields batches that fit one enqueue, in running order. A job can recur if producers add others meanwhile. */
  async *batches(state: SourceState): AsyncGenerator<SourceJob[]> {
    for (let start = 0; ; start += BATCH_JOBS) {
      const members = await this.#members(state, start);
      let batch: Member[] = [];
      let bytes = 0;
      for (const member of members) {
        batch.push(member);
        bytes += member.dataBytes;
        if (bytes < BATCH_BYTES && member !== members.at(-1)) continue;
        yield await this.#jobs(state, batch);
        batch = [];
        bytes = 0;
      }
      if (members.length < BATCH_JOBS) return;
    }
  }

  async #members(state: SourceState, start: number): Promise<Member[]> {
    const [key, end] = [this.key + state, start + BATCH_JOBS];
    const pairs = isList(state)
      ? (await this.#redis.one<string[]>('lrange', key, -end, -start - 1)).reverse().flatMap((id) => [id, '0'])
      : await this.#redis.one<string[]>('zrange', key, start, end - 1, 'WITHSCORES');
    const ids = pairs.filter((_, index) => index % 2 === 0);
    const sizes = await this.#redis.all<number>(ids.map((id) => ['hstrlen', this.key + id, 'data']));
    return ids.map((id, index) => ({ id, score: Number(pairs[2 * index + 1]), dataBytes: sizes[index]! }));
  }

  async #jobs(state: SourceState, members: readonly Member[]): Promise<SourceJob[]> {
    const fieldsFor = (bytes: number) => (bytes > STORE_LIMITS.payloadBytesMax ? FIELDS.slice(0, -1) : FIELDS);
    const [hashes, childKeys] = await Promise.all([
      this.#redis.all<(string | null)[]>(
        members.map(({ id, dataBytes }) => ['hmget', this.key + id, ...fieldsFor(dataBytes)]),
      ),
      this.#redis.all<number>(
        members.map(({ id }) => ['exists', ...PARENT_KEYS.map((key) => `${this.key}${id}:${key}`)]),
      ),
    ]);
    const jobs = members.flatMap((member, index): SourceJob | [] => {
      const present = hashes[index]!.flatMap((value, field) => (value === null ? [] : [[FIELDS[field], value]]));
      // An id without a hash is a marker, or a job that was just removed.
      if (present.length === 0) return [];
      return { ...member, state, hasChildren: childKeys[index]! > 0, fields: Object.fromEntries(present) };
    });
    return state === 'failed' ? jobs : this.#withDeduplicationIds(jobs);
  }

  /** An id with a `ttl` may have passed to a later job. */
  async #withDeduplicationIds(jobs: readonly SourceJob[]): Promise<SourceJob[]> {
    const ids = jobs.flatMap(({ fields }) => fields.deid ?? []);
    const holders = await this.#redis.all<string | null>(ids.map((id) => ['get', `${this.key}de:${id}`]));
    const held = new Map(holders.map((holder, index) => [holder, ids[index]!]));
    return jobs.map((job) => (held.has(job.id) ? { ...job, deduplicationId: held.get(job.id)! } : job));
  }
}
