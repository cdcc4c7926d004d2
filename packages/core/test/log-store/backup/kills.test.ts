import { SeededRandom } from '@holdfast/testing';
import { it } from 'vitest';
import { backupFixture } from './backup-fixture.js';
import { checkKills } from './kills.js';

const seed = Number(process.env.HOLDFAST_SEED);

it(
  `restores a prefix of the log after kills, takeovers and compaction (HOLDFAST_SEED=${seed})`,
  () => checkKills(backupFixture(), new SeededRandom(seed)),
  120_000,
);
