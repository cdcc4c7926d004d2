import { describe, expect, it } from 'vitest';
import { QueueRegistry } from './queue-registry.js';
import type { Queries } from './statements.js';

/** A fake of the committed queue table. */
class QueueTable implements Queries {
  #lastId = 0;
  readonly rows = new Map<string, number>();

  run(name: string, values: readonly unknown[]): Promise<never[]> {
    return this.respond(name, values, this.rows);
  }

  /** A transaction that can create queues and is never committed. */
  transaction({ seesOthers = true } = {}): Queries {
    const own = new Map<string, number>();
    const seen = () => new Map([...(seesOthers ? this.rows : []), ...own]);
    return {
      run: (name: string, values: readonly unknown[]) => {
        if (name === 'addQueues') this.#add(values, own);
        return this.respond(name === 'addQueues' ? 'nothing' : name, values, seen());
      },
    };
  }

  async respond(name: string, values: readonly unknown[], rows: Map<string, number>): Promise<never[]> {
    if (name === 'addQueues') this.#add(values, rows);
    if (name !== 'queueIds') return [];
    const [names] = values as [string[]];
    return [...rows].flatMap(([queue, id]) => (names.includes(queue) ? [{ id, name: queue }] : [])) as never[];
  }

  #add([names]: readonly unknown[], rows: Map<string, number>): void {
    for (const name of names as string[]) if (!this.rows.has(name)) rows.set(name, ++this.#lastId);
  }
}

describe("queues in an application's transaction, without a session connection", () => {
  it('does not cache a queue that the transaction created, even after two lookups', async () => {
    const table = new QueueTable();
    const names = new QueueRegistry(table);
    const rolledBack = table.transaction();
    expect([...(await names.idsIn(rolledBack, undefined, ['mail']))]).toEqual([['mail', 1]]);
    expect([...(await names.idsIn(rolledBack, undefined, ['mail']))]).toEqual([['mail', 1]]);
    expect([...(await names.idsOf(['mail']))]).toEqual([['mail', 2]]);
    expect(table.rows).toEqual(new Map([['mail', 2]]));
  });

  it('reuses existing queues', async () => {
    const table = new QueueTable();
    await table.run('addQueues', [['mail']]);
    const ids = await new QueueRegistry(table).idsIn(table.transaction(), undefined, ['mail', 'new']);
    expect([...ids]).toEqual([
      ['mail', 1],
      ['new', 2],
    ]);
  });

  it("rejects a queue that is newer than the transaction's snapshot", async () => {
    const table = new QueueTable();
    const early = table.transaction({ seesOthers: false });
    await table.run('addQueues', [['mail']]);
    const ids = new QueueRegistry(table).idsIn(early, undefined, ['mail']);
    await expect(ids).rejects.toMatchObject({ code: 'STORE_FAILED', outcome: 'rejected' });
    await expect(ids).rejects.toThrow(/mail.*Roll back/);
  });
});
