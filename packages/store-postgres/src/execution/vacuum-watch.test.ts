import { expect, it } from 'vitest';
import { VacuumWatch } from './vacuum-watch.js';

const DUMP = { holder: 'backend 7 (pg_dump)', xid: '100', age_ms: null };

it('counts only the rows that died under the same transaction, and measures an age that it cannot read', () => {
  const watch = new VacuumWatch();
  watch.check({ ...DUMP, xid: '99', dead_rows: 0 }, 0);
  watch.check({ ...DUMP, dead_rows: 50_000 }, 1000);
  watch.check({ ...DUMP, dead_rows: 60_000 }, 2000);
  watch.check({ ...DUMP, dead_rows: 70_000 }, 31_000);
  expect(() => watch.check({ ...DUMP, dead_rows: 70_000 }, 91_000)).toThrow(/pg_dump.*1 min 30 s.*20000 dead rows/);
});

it('does not report a replica that renews its snapshot, even in a burst after a quiet hour', () => {
  const watch = new VacuumWatch();
  watch.check({ ...DUMP, xid: '0', dead_rows: 0 }, 0);
  for (let second = 0; second < 600; second++) {
    const horizon = { ...DUMP, xid: String(Math.floor(second / 10)), dead_rows: second * 10_000 };
    expect(() => watch.check(horizon, 3_600_000 + second * 1000)).not.toThrow();
  }
});

it('reports a transaction of known age once it is a minute old', () => {
  const watch = new VacuumWatch();
  watch.check({ ...DUMP, age_ms: 0, dead_rows: 0 }, 0);
  watch.check({ ...DUMP, age_ms: 59_000, dead_rows: 50_000 }, 59_000);
  expect(() => watch.check({ ...DUMP, age_ms: 60_000, dead_rows: 50_000 }, 60_000)).toThrow('at least 1 min and');
});

it('reports an old transaction at once after a restart', () => {
  expect(() => new VacuumWatch().check({ ...DUMP, age_ms: 3_600_000, dead_rows: 50_000 }, 0)).toThrow(
    'at least 1 h and',
  );
});
