import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { QueueSummary, SharingReport } from '@holdfast/contract';
import { expect, onTestFinished } from 'vitest';
import { eventually } from '../demo/eventually.js';
import { temporaryDirectory } from '../demo/temporary-directory.js';
import { NodeProcess } from '../examples/node-process.js';
import { send } from './order-load.js';

export const SHOP = join(import.meta.dirname, 'shop');
export const PATIENCE_MS = 60_000;

/** One run of a job's handler. */
export interface Run {
  readonly order: string;
  readonly id: string;
  readonly attempt: number;
  readonly pid: number;
}

interface ShopStatus {
  readonly sharing?: SharingReport;
  readonly counts?: QueueSummary['counts'];
}

/** A temporary directory in which the programs of `shop/` run. It is removed when the test ends. */
export class ShopSite {
  readonly path: string;
  readonly environment: Readonly<Record<'QUEUE_DIRECTORY' | 'RUNS_FILE' | 'NODE_CLUSTER_SCHED_POLICY', string>>;

  private constructor(path: string) {
    this.path = path;
    this.environment = {
      QUEUE_DIRECTORY: join(path, 'queue'),
      RUNS_FILE: join(path, 'runs.jsonl'),
      // With the default policy, a busy primary can hand a connection to a worker that has just exited, and it hangs.
      NODE_CLUSTER_SCHED_POLICY: 'none',
    };
    writeFileSync(this.environment.RUNS_FILE, '');
  }

  static async create(): Promise<ShopSite> {
    const { path, remove } = await temporaryDirectory();
    onTestFinished(remove);
    return new ShopSite(path);
  }

  /** Starts a program, which is killed when the test ends. */
  start(script: string, environment: Readonly<Record<string, string>> = {}): NodeProcess {
    const started = new NodeProcess(script, this.path, { ...this.environment, ...environment });
    onTestFinished(() => started.kill());
    return started;
  }

  /** Waits until the queue is drained. Checks that each of `orders` ran and that no order was stored twice. */
  async runsOnceDrained(url: string, orders: readonly string[]): Promise<Run[]> {
    await eventually('the queue is drained', PATIENCE_MS, async () => {
      const { counts } = await statusOf(url);
      return counts !== undefined && counts.scheduled + counts.ready + counts.leased === 0 ? true : undefined;
    });
    const lines = readFileSync(this.environment.RUNS_FILE, 'utf8').split('\n').slice(0, -1);
    const runs = lines.map((line): Run => JSON.parse(line));
    const jobOfOrder = new Map(runs.map(({ order, id }) => [order, id]));
    expect(orders.filter((order) => !jobOfOrder.has(order))).toEqual([]);
    expect(runs.filter(({ order, id }) => jobOfOrder.get(order) !== id)).toEqual([]);
    return runs;
  }

  /** Also checks that nothing else ran, and that no job was interrupted. */
  async expectEachRanOnce(url: string, orders: readonly string[]): Promise<Run[]> {
    const runs = await this.runsOnceDrained(url, orders);
    expect(runs).toHaveLength(orders.length);
    expect(runs.filter(({ attempt }) => attempt !== 1)).toEqual([]);
    return runs;
  }
}

export function urlOf(server: NodeProcess): Promise<string> {
  return server.waitForLine(/^listening on (\S+)$/);
}

/** Waits until `count` processes share the directory, none of which is in `gone`. */
export function sharingAmong(url: string, count: number, gone: readonly number[] = []): Promise<SharingReport> {
  return eventually(`${count} processes share the directory`, PATIENCE_MS, async () => {
    const { sharing } = await statusOf(url);
    return sharing?.processes.length === count && sharing.processes.every(({ pid }) => !gone.includes(pid))
      ? sharing
      : undefined;
  });
}

function statusOf(url: string): Promise<ShopStatus> {
  return send('GET', `${url}/status`);
}
