import { HoldfastError } from '@holdfast/contract';
import { errorKind } from '@holdfast/contract/internal';
import { type Scheduler } from '@holdfast/core';
import { toJobError } from '@holdfast/core/internal';
import { type Logger } from '@nestjs/common';
import { limited } from '../limited-log.js';

/** Logs a scheduler's errors, its missed and skipped ticks, and clock resets. */
export function logScheduler(scheduler: Scheduler, logger: Logger): void {
  const warnMissed = limited((line) => logger.warn(line));
  const warnSkipped = limited((line) => logger.warn(line));
  const logError = limited((line, ...stack) => logger.error(line, ...stack));
  scheduler.on('tick', ({ outcome, ...schedule }) => {
    if (outcome.kind !== 'missed' && outcome.kind !== 'skipped') return;
    const name = nameOf(schedule);
    const tick = new Date(outcome.tickAtMs).toISOString();
    if (outcome.kind === 'skipped') {
      warnSkipped(name, `${name} skipped the tick at ${tick}, because job ${outcome.previousJobId} has not ended.`);
    } else if (outcome.count === 1) warnMissed(name, `${name} missed the tick at ${tick}.`);
    else warnMissed(name, `${name} missed ${outcome.atLeast ? 'at least ' : ''}${outcome.count} ticks since ${tick}.`);
  });
  scheduler.on('clockReset', ({ schedules }) => {
    logger.warn(`The store's clock was set back. Schedules planned again from now: ${schedules}.`);
  });
  scheduler.on('error', ({ error, schedule }) => {
    const name = schedule === undefined ? 'The scheduler' : nameOf(schedule);
    const failure = toJobError(error);
    const { message, stack } = failure;
    const line = `${name} cannot handle ticks, and will keep trying: ${message}`;
    // The stack of Holdfast's errors has no application frames.
    logError(
      `${name} ${errorKind(failure).fingerprint}`,
      line,
      ...(stack === undefined || error instanceof HoldfastError ? [] : [stack]),
    );
  });
}

function nameOf({ queue, key }: { readonly queue: string; readonly key: string }): string {
  return `Schedule ${queue}/${key}`;
}
