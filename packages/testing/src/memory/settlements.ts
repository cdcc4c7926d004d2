import type { AckItem, ExtendItem, FailItem, LeaseRef, NoteItem, ReleaseItem, SettleResult } from '@holdfast/contract';
import {
  checkAck,
  checkedHold,
  checkedMs,
  checkedNote,
  checkedThen,
  checkedUnstarted,
  checkItems,
  checkLease,
  checkResult,
  STORE_LIMITS,
  shortened,
} from '@holdfast/contract/rules';
import type { JobTable } from './jobs/job-table.js';
import { ack, fail, note, release, returnStart } from './jobs/leasing.js';
import type { StoreRun } from './store-run.js';

/** Validates and applies the calls that workers make about their leases. */
export class Settlements {
  readonly #table: JobTable;
  readonly #openRun: () => StoreRun;

  /** @param openRun Returns the current run, or throws if the store is closed. */
  constructor(table: JobTable, openRun: () => StoreRun) {
    this.#table = table;
    this.#openRun = openRun;
  }

  ack(items: readonly AckItem[]): SettleResult[] {
    const run = this.#openRun();
    checkAck(items);
    for (const [index, item] of items.entries()) {
      checkLease('ack', index, item);
      checkResult(index, item);
    }
    return run.change((instant) => ack(this.#table, items, instant));
  }

  fail(items: readonly FailItem[]): SettleResult[] {
    const run = this.#openRun();
    const checked = checkedItems('fail', items, (item, index) => ({
      next: checkedThen(item.then, index),
      isUnstarted: checkedUnstarted('fail', index, item),
    }));
    return run.change((instant) =>
      checked.map(([{ id, token, error }, { next: then, isUnstarted }]) => {
        if (isUnstarted) returnStart(this.#table, { id, token });
        return fail(this.#table, { id, token, error: shortened(error), then }, instant);
      }),
    );
  }

  release(items: readonly ReleaseItem[]): SettleResult[] {
    const run = this.#openRun();
    const checked = checkedItems('release', items, (item, index) => ({
      delayMs: checkedMs(`release[${index}].delayMs`, item.delayMs ?? 0, 0, STORE_LIMITS.delayMsMax),
      ...(item.hold === undefined ? {} : { hold: checkedHold(index, item.hold) }),
      isUnstarted: checkedUnstarted('release', index, item),
    }));
    return run.change((instant) =>
      checked.map(([{ id, token }, { isUnstarted, ...how }]) => {
        if (isUnstarted) returnStart(this.#table, { id, token });
        return release(this.#table, { id, token, ...how }, instant);
      }),
    );
  }

  extend(items: readonly ExtendItem[]): SettleResult[] {
    const run = this.#openRun();
    const checked = checkedItems('extend', items, ({ leaseMs }, index) =>
      checkedMs(`extend[${index}].leaseMs`, leaseMs, STORE_LIMITS.leaseMsMin, STORE_LIMITS.leaseMsMax),
    );
    return run.change((instant) => checked.map(([item, leaseMs]) => run.extend(item, leaseMs, instant)));
  }

  note(items: readonly NoteItem[]): SettleResult[] {
    const run = this.#openRun();
    const checked = checkedItems('note', items, (item, index) => checkedNote(index, item));
    return run.change(() => checked.map(([item, content]) => note(this.#table, item, content)));
  }
}

/** Validates all items, and pairs each with what `check` returns for it. */
function checkedItems<Item extends LeaseRef, Value>(
  method: string,
  items: readonly Item[],
  check: (item: Item, index: number) => Value,
): (readonly [Item, Value])[] {
  checkItems(method, items);
  return items.map((item, index) => {
    checkLease(method, index, item);
    return [item, check(item, index)] as const;
  });
}
