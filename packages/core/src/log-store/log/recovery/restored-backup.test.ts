import { expect, it } from 'vitest';
import { LIMITS } from '../../bounds.js';
import type { LogExamination } from './log-examination.js';
import { EPOCHS_SKIPPED, restoredFloors } from './restored-backup.js';

const BACKUP = {
  segments: [{ header: { epoch: 1 } }],
  unused: { header: { epoch: 1 + EPOCHS_SKIPPED, createdAtMs: 0 } },
} as unknown as LogExamination;

const epochAfter = (hours: number) => restoredFloors(BACKUP, hours * 3_600_000)!.epoch;

it.each([1, 30, 3650])('gives a later restore higher tokens when the backup is %i days old', (days) => {
  expect(epochAfter(days * 24 + 1)).toBeGreaterThan(epochAfter(days * 24));
  expect(epochAfter(days * 24)).toBeLessThan(LIMITS.epochMax / 10);
});
