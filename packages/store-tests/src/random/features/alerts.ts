import assert from 'node:assert/strict';
import type { AlertMessage } from '@holdfast/contract';
import { Operator } from '@holdfast/core/internal/operator';
import type { Cluster } from '../cluster.js';
import type { Feature } from '../feature.js';
import type { Process } from '../process.js';

/** Enough checks to notice that a condition has ended, to clear it and to send the waiting messages. */
const FINAL_CHECKS = 5;
/** Outlasts the time for which a past event is a warning. */
const FINAL_PAUSE_MS = 2 * 3_600_000;

/** A receiver that fails at random sees each alert fire once and clear once, and finally agrees with the store. */
export function alerts(cluster: Cluster): Feature {
  const monitored = new WeakSet<Process>();
  const received = new Map<string, AlertMessage>();
  const firingIds = new Map<string, string>();
  const operatorOf = ({ store, clock }: Process | Cluster) => new Operator({ store, clock, warn: assert.fail });
  let isReliable = false;

  function receive(message: AlertMessage): void {
    const earlier = received.get(message.id);
    assert.deepEqual(message, earlier ?? message, 'A retry changed the message.');
    if (earlier !== undefined) return;
    received.set(message.id, message);
    // Each process reports an unresponsive store on its own.
    for (const { id, key, clearedAtMs } of message.alerts.filter(({ kind }) => kind !== 'storeNotOpen')) {
      const isFiring = clearedAtMs === undefined;
      assert.equal(firingIds.get(key), isFiring ? undefined : id, `The alert ${key} is repeated or out of order.`);
      if (isFiring) firingIds.set(key, id);
      else firingIds.delete(key);
    }
  }

  function monitor(process: Process): void {
    if (monitored.has(process)) return;
    monitored.add(process);
    let hasJustFailed = false;
    const deliver = (message: AlertMessage) => {
      process.spawn(async () => receive(message));
      // Repeated failures would be printed as a failing task.
      hasJustFailed = !isReliable && !hasJustFailed && cluster.random.chance(0.3);
      if (hasJustFailed) throw new Error('The response was lost.');
    };
    operatorOf(process).alerts.monitor({ deliver, label: 'random', clock: process.clock });
  }

  return {
    operations: [{ weight: 1, run: monitor }],
    onWorker: () => monitor(cluster.processes[0]!),
    async checkDrained() {
      isReliable = true;
      for (let check = 0; check < FINAL_CHECKS; check++) {
        await cluster.advance(FINAL_PAUSE_MS);
        await cluster.settle();
      }
      const stored = (await operatorOf(cluster).alerts.list({ limit: 200 })).alerts;
      const expected = stored.filter(({ clearedAtMs }) => clearedAtMs === undefined).map(({ id }) => id);
      assert.deepEqual([...firingIds.values()].sort(), expected.sort(), 'The receiver has missed a change.');
    },
  };
}
