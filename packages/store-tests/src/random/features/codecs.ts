import assert from 'node:assert/strict';
import { type JobStore, RequestMismatchError } from '@holdfast/contract';
import { backgroundTasksOf, levelOf } from '@holdfast/contract/internal';
import { defaultCodec, type PayloadCodec, Queue, richCodec } from '@holdfast/core';
import { followerTimeOf, publishRules } from '@holdfast/core/internal';
import type { Cluster } from '../cluster.js';
import type { Feature } from '../feature.js';
import type { Process } from '../process.js';
import { BY } from '../scenario.js';
import { deferredStore, execute } from '../store-calls.js';

const QUEUES = ['coded', 'recoded'] as const;

interface Deployment {
  readonly codec: PayloadCodec;
  readonly defaults: { readonly maxAttempts: number };
}

/**
 * While deployments change the rules of two queues, what a queue can read is accepted, nothing else is stored, and a
 * request can be repeated. Each operation removes its job, because the model only knows JSON payloads.
 */
export function codecs(cluster: Cluster): Feature {
  const { random, scenario } = cluster;
  const strict = [saltedCodec('one'), saltedCodec('two')];
  const lenient = saltedCodec('lenient', defaultCodec);
  const deployed = new Map<string, Deployment>();

  async function deploy(queue: string, codec = random.pick([defaultCodec, richCodec, lenient, ...strict])) {
    deployed.set(queue, { codec, defaults: { maxAttempts: 1 + random.below(9) } });
    await publishRules(cluster.store, queue, deployed.get(queue)!);
  }

  async function write(process: Process): Promise<void> {
    const [name, other] = random.chance(0.5) ? QUEUES : [QUEUES[1], QUEUES[0]];
    const [{ codec, defaults }, hasRules] = [deployed.get(name)!, random.chance(0.5)];
    const queue = () => new Queue(name, { store: newProcessOn(process), ...(hasRules && deployed.get(name)) });
    const requestId = scenario.label('request');
    const value = random.pick([requestId, [requestId], { requestId, at: new Date(0) }]);
    const enqueue = (payload: unknown = value) => queue().enqueue('x', payload, { requestId });
    if (!hasRules && strict.includes(codec)) return assert.rejects(enqueue(), /custom codec/);

    const { id } = await enqueue();
    const job = (await cluster.store.job(id))!;
    const { payload, maxAttempts, headers, meta } = job;
    assert.deepEqual([codec.decode(payload), maxAttempts], [value, defaults.maxAttempts]);
    assert.equal(levelOf(job, 'maxAttempts'), 'queue');
    assert.deepEqual([meta, headers], [codec === richCodec ? { codec: 'rich' } : undefined, undefined]);
    await deploy(name, codec);
    assert.equal((await enqueue()).id, id, `Repeating ${requestId} stored another job.`);
    await assert.rejects(enqueue('another'), RequestMismatchError);

    const target = deployed.get(other)!.codec;
    // Without the lenient codec, a process cannot know whether that codec has written a payload that is JSON.
    const isJson = codec === defaultCodec;
    const move = queue().transfer([id], other);
    if (target === codec || (isJson && [defaultCodec, lenient].includes(target))) assert.equal((await move).done, 1);
    else await assert.rejects(move, /different codecs/);
    await cluster.store.remove({ ids: [id] }, BY);
  }

  return {
    async setUp() {
      for (const queue of QUEUES) await deploy(queue);
    },
    operations: [
      { weight: 1, run: () => deploy(random.pick(QUEUES)) },
      { weight: 2, run: write },
    ],
  };
}

/** Like encryption, it never writes the same text twice. @param fallback Reads what it has not written. */
function saltedCodec(id: string, fallback?: PayloadCodec): PayloadCodec {
  let salt = 0;
  return {
    id,
    allowPlainJson: fallback !== undefined,
    encode: (value, path) => `${id}|${salt++}|${defaultCodec.encode(value, path)}`,
    decode(payload) {
      const [writer, , json] = String(payload).split('|');
      if (writer === id) return defaultCodec.decode(json!);
      assert(fallback, `The codec ${id} cannot read ${payload}.`);
      return fallback.decode(payload);
    },
  };
}

/** A store that shares no state with the process, and whose calls are executed at once. */
function newProcessOn({ connection, clock }: Pick<Process, 'connection' | 'clock'>): JobStore {
  const store = deferredStore(
    connection,
    (call) => call.respond(execute(connection, call).then(({ result }) => result)),
    new Set(),
  );
  followerTimeOf(store).clock = clock;
  Object.assign(backgroundTasksOf(store).logger, { warn() {} });
  return store;
}
