import { SeededRandom } from '@holdfast/testing';
import { chooseSeed } from '@holdfast/testing/internal';
import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import { AdminClient } from '../demo/admin-client.js';
import { DemoProcess } from '../demo/demo-process.js';
import { eventually } from '../demo/eventually.js';
import { type Mail, mailsByAddress, readMailbox } from '../demo/mailbox.js';
import { orderBy, postControl, tryPlaceOrder } from '../demo/shop-client.js';
import { temporaryDirectory } from '../demo/temporary-directory.js';

const ROUNDS = Number(process.env.HOLDFAST_CRASH_ROUNDS ?? (process.env.HOLDFAST_TEST_FULL ? 5 : 2));
const ORDERS = 300;
const CONNECTIONS = 6;
/** The longest delay between the chosen order and the kill: about the time needed to process one order. */
const KILL_DELAY_MS_MAX = 40;
/** How many rounds in ten also kill the process during startup. */
const KILLED_STARTS_OF_TEN = 3;
const DRAIN_MS_MAX = 60_000;

let directory: Awaited<ReturnType<typeof temporaryDirectory>>;
let demo: DemoProcess | undefined;

beforeEach(async () => {
  directory = await temporaryDirectory();
});

afterEach(async ({ task }) => {
  await demo?.kill();
  if (task.result?.state === 'pass') await directory.remove();
});

describe('a shop that is killed repeatedly', () => {
  it(`sends one mail for each of ${ORDERS} confirmed orders across ${ROUNDS} kills`, {
    timeout: 300_000,
  }, async () => {
    const seed = chooseSeed();
    const random = new SeededRandom(seed);
    console.log(`HOLDFAST_SEED=${seed} (data in ${directory.path})`);
    const orderLog = new OrderLog();

    for (let round = 0; round < ROUNDS; round++)
      await placeOrdersUntilKilled(random, orderLog, Math.ceil(ORDERS / ROUNDS));

    demo = await startDemo();
    expect((await new AdminClient(await demo.url()).storage()).report.recovery.kind).toBe('unclean');
    await placeOrders(await demo.url(), orderLog, ORDERS - orderLog.confirmed.size);
    await drain(demo);

    expect(orderLog.confirmed.size).toBeGreaterThanOrEqual(ORDERS);
    const mails = await readMailbox(directory.path);
    expectOneMailEach(orderLog, mails);
    await expectNothingLeft(demo);

    expect(await demo.stop()).toEqual({ code: 0, signal: null });
    demo = await startDemo();
    const { report } = await new AdminClient(await demo.url()).storage();
    expect(report.recovery).toMatchObject({ kind: 'clean', leasesEnded: { retried: 0, dead: 0 } });
    expect(report.recovery.tornTail).toBeUndefined();
    await expectNothingLeft(demo);
    expect(await readMailbox(directory.path)).toHaveLength(mails.length);
    console.log(
      `${orderLog.confirmed.size} orders confirmed, ${orderLog.unconfirmed.size} unconfirmed, ${mails.length} mails`,
    );
  });
});

/** The orders as the customers saw them. Each has a unique address, so that unconfirmed orders can be traced too. */
class OrderLog {
  /** Address → order id. */
  readonly confirmed = new Map<string, string>();
  readonly unconfirmed = new Set<string>();
  #addresses = 0;

  nextAddress(): string {
    this.#addresses += 1;
    return `customer-${this.#addresses}@example.org`;
  }
}

function startDemo(): Promise<DemoProcess> {
  return DemoProcess.start({ dataDirectory: directory.path });
}

async function placeOrdersUntilKilled(random: SeededRandom, orderLog: OrderLog, orders: number): Promise<void> {
  if (random.between(1, 10) <= KILLED_STARTS_OF_TEN) await killWhileStarting(random);
  demo = await startDemo();
  const url = await demo.url();
  // Kill before the round's last order, so that more orders are still to come.
  const killAfter = orderLog.confirmed.size + random.between(1, orders - 1);
  const killDelayMs = random.between(0, KILL_DELAY_MS_MAX);
  const killed = eventually('the order after which the shop is killed', DRAIN_MS_MAX, async () =>
    orderLog.confirmed.size >= killAfter ? true : undefined,
  ).then(() => afterMs(killDelayMs, () => demo?.kill()));
  await Promise.all([placeOrders(url, orderLog, orders), killed]);
}

async function killWhileStarting(random: SeededRandom): Promise<void> {
  const starting = new DemoProcess({ dataDirectory: directory.path });
  demo = starting;
  await afterMs(random.between(0, 1_500), () => starting.kill());
}

/** Acts at an arbitrary moment. The test assumes nothing about what has happened by then. */
async function afterMs(ms: number, action: () => Promise<unknown> | undefined): Promise<void> {
  await new Promise((resolve) => setTimeout(resolve, ms));
  await action();
}

/** Stops early if the shop dies. */
async function placeOrders(url: string, orderLog: OrderLog, orders: number): Promise<void> {
  let left = orders;
  const customer = async () => {
    while (left > 0) {
      left -= 1;
      const address = orderLog.nextAddress();
      const placed = await tryPlaceOrder(url, orderBy(address));
      if (placed === undefined) {
        orderLog.unconfirmed.add(address);
        return;
      }
      orderLog.confirmed.set(address, placed.orderId);
    }
  };
  await Promise.all(Array.from({ length: CONNECTIONS }, customer));
}

/** Leaves every queue idle. Paused schedules stay paused after a restart, so no job starts from then on. */
async function drain(shop: DemoProcess): Promise<void> {
  const url = await shop.url();
  const admin = new AdminClient(url);
  await postControl(url, '/receiver/fix');
  await admin.pauseSchedules();
  await eventually('all jobs done', DRAIN_MS_MAX, async () => {
    await redriveInterrupted(admin);
    for (const { name, counts } of await admin.queues()) {
      if (counts.scheduled + counts.ready + counts.leased > 0)
        throw new Error(`Queue "${name}" has unfinished jobs: ${JSON.stringify(counts)}`);
    }
    return true;
  });
}

/**
 * A receipt that was running at every kill uses up its attempts and is dead, which happens with many rounds. It is not
 * lost: a redrive sends its mail.
 */
async function redriveInterrupted(admin: AdminClient): Promise<void> {
  const { rows } = await admin.deadJobs('receipts');
  if (rows.length === 0) return;
  expect(new Set(rows.map(({ lastError }) => lastError?.class))).toEqual(new Set(['ProcessEnded']));
  const { outcome } = await admin.redriveAllDead('receipts');
  console.log(`Redrove ${outcome.done} receipts that were interrupted on every attempt`);
}

function expectOneMailEach(orderLog: OrderLog, mails: readonly Mail[]): void {
  const counts = mailsByAddress(mails);
  const files = new Set(mails.map(({ file }) => file));
  const lost = [...orderLog.confirmed.keys()].filter((address) => counts.get(address) === undefined);
  const doubled = [...counts].filter(([, count]) => count > 1);
  expect({ lost, doubled }).toEqual({ lost: [], doubled: [] });
  const misnamed = [...orderLog.confirmed.values()].filter((orderId) => !files.has(`order-${orderId}.eml`));
  expect(misnamed).toEqual([]);
  const known = new Set([...orderLog.confirmed.keys(), ...orderLog.unconfirmed]);
  expect([...counts.keys()].filter((address) => !known.has(address))).toEqual([]);
}

async function expectNothingLeft(shop: DemoProcess): Promise<void> {
  const admin = new AdminClient(await shop.url());
  expect((await admin.leases()).leases).toEqual([]);
  const { counts } = await admin.queue('receipts');
  expect(counts).toMatchObject({ scheduled: 0, ready: 0, leased: 0, dead: 0 });
}
