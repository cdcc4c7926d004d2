import { expect, it } from 'vitest';
import { VacuumWatch } from './vacuum-watch.js';

const DUMP = { holder: 'backend 7 (pg_dump)', xid: '100', age_ms: null };

it('counts only the rows that died under the same transaction, and measures an age that it cannot read', () => {
  const watch = new VacuumWatch();
  watch.check({ ...DUMP, xid: '99', dead_rows: 0 }, 0);
  watch.check({ ...DUMP, dead_rows: 50_000 }, 1000);
  watch.check({ ...DUMP, dead_rows: 60_000 }, 2000);
  expect(() => watch.check({ ...DUMP, dead_rows: 70_000 }, 31_000)).toThrow(/pg_dump.*30 s.*20000 dead rows/);
});

it('reports an old transaction at once after a restart', () => {
  expect(() => new VacuumWatch().check({ ...DUMP, age_ms: 3_600_000, dead_rows: 50_000 }, 0)).toThrow('60 min');
});
