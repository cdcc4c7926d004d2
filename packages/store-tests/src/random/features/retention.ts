import assert from 'node:assert/strict';
import { HISTORY_NAMESPACE, isFlowMemberTag, LIMITS_NAMESPACE, RETENTION_NAMESPACE } from '@holdfast/contract/internal';
import { Flows } from '@holdfast/core';
import type { Cluster } from '../cluster.js';
import type { Feature } from '../feature.js';
import { describe, isDead, type ModelJob } from '../model.js';
import { DAY_MS } from '../scenario.js';

/** Longer than the interval at which a coordinator applies the count bound of flows. */
const FLOW_SWEEP_MS = 60_000;

/** Retention deletes no job early, and in the end leaves no job and no entry that was not there at the start. */
export function retention(cluster: Cluster): Feature {
  const { model, scenario, clock } = cluster;
  /** Grows by every namespace that a process uses, so the entries of a new feature are covered automatically. */
  const namespaces = new Set([LIMITS_NAMESPACE, RETENTION_NAMESPACE]);
  /** Jobs of flows that have been dead. They are counted apart, and a flow's are deleted together. */
  const deadMembers = new Set<ModelJob>();
  const evictedDead: ModelJob[] = [];
  let baseline: Set<string> | undefined;

  async function entryKeys(): Promise<string[]> {
    const keys: string[] = [];
    for (const namespace of namespaces) {
      // Idle time is recorded too, so the history checks its own expiry.
      if (namespace.startsWith(HISTORY_NAMESPACE)) continue;
      // The audit trail is kept for longer than a run lasts.
      if (namespace.startsWith('holdfast.activity')) continue;
      const { entries } = await cluster.store.entries({ namespace, prefix: '', limit: 1000 });
      keys.push(...entries.map(({ key }) => `${namespace} ${key.replace(/\d{13}/, '<time>')}`));
    }
    return keys;
  }

  return {
    async setUp() {
      cluster.log(`retention: ${JSON.stringify(scenario.retention)}`);
    },
    onCall({ method, args }) {
      if (method === 'entries') namespaces.add(args[0].namespace);
      if (method === 'commit') for (const { namespace } of args[0].writes) namespaces.add(namespace);
    },
    onStatus(job) {
      if (isDead(job) && isFlowMemberTag(job.stored.noticeTag)) deadMembers.add(job);
    },
    onEvicted(job) {
      const { count, ageMs } = scenario.retention[stateOf(job)];
      const others =
        isDead(job) && deadMembers.has(job)
          ? [...deadMembers].filter((other) => other !== job && other.stored.queue === job.stored.queue)
          : model.jobs.filter((other) => other.queue === job.queue && stateOf(other) === stateOf(job));
      assert(others.length >= count || job.changedAtMs + ageMs <= clock.now(), `${describe(job)} was deleted early.`);
      if (isDead(job)) evictedDead.push(job);
    },
    async checkIdle() {
      baseline ??= new Set(await entryKeys());
    },
    async checkDrained() {
      await checkFlows(cluster, FLOW_SWEEP_MS, /^flow/);
      // A spawned flow that was still needed at its deadline is checked again at intervals of up to a day.
      await checkFlows(cluster, DAY_MS, /^(flow|spawn)/);
    },
    async checkEmpty() {
      assert(model.jobs.length === 0, `Retention never deletes ${describe(...model.jobs)}.`);
      await checkEvictionCounts(cluster, evictedDead);
      const leaked = (await entryKeys()).filter((key) => !baseline?.delete(key));
      assert(leaked.length === 0, `These entries are never deleted: ${leaked.join(', ')}.`);
    },
  };
}

async function checkEvictionCounts({ store }: Cluster, evicted: readonly ModelJob[]): Promise<void> {
  for (const { name, evictedDead: { count = 0 } = {} } of await store.queues()) {
    const deleted = evicted.filter(({ queue }) => queue === name).length;
    assert(count <= deleted, `${name} reports ${count} evicted dead jobs, but retention has deleted ${deleted}.`);
  }
}

async function checkFlows(cluster: Cluster, afterMs: number, names: RegExp): Promise<void> {
  const { store, clock, scenario } = cluster;
  await cluster.advance(afterMs);
  await cluster.settle();
  const { count, ageMs } = scenario.retention.flows.completed;
  const { flows } = await new Flows({ store }).list({ limit: 200 });
  // A batch is kept for as long as its `requestId`.
  const kept = flows.filter(({ name = '', state }) => names.test(name) && state !== 'dead');
  const isWithinBounds = kept.length <= count && kept.every(({ endedAtMs = 0 }) => clock.now() < endedAtMs + ageMs);
  assert(isWithinBounds, `These flows exceed retention.flows: ${kept.map(({ name }) => name).join(', ')}.`);
}

function stateOf(job: ModelJob): 'completed' | 'cancelled' | 'dead' {
  return isDead(job) ? 'dead' : (job.status as 'completed' | 'cancelled');
}
