import { ConsoleLogger } from '@nestjs/common';

const STAGED_LINE = '\nThe demo causes this failure on purpose.';

/** Holdfast's lines about the jobs after a dead one in a flow. That job has a line of its own, unless it is staged. */
const DEPENDANT_LINE = ': DependencyDead: ';

/** Marks an error that the demo causes on purpose. The mark is in the stack, because a logger receives only text. */
export function staged<Failure extends Error>(error: Failure): Failure {
  error.stack += STAGED_LINE;
  return error;
}

/**
 * Prints only unexpected errors, so that the instructions stay on the screen. Staged failures and retries are in the
 * dashboard. An application of your own should keep Nest's logger.
 */
export class UnexpectedErrorLogger extends ConsoleLogger {
  constructor() {
    super({ logLevels: ['error', 'fatal'] });
  }

  override error(message: unknown, ...details: unknown[]): void {
    const isStaged = details.some((detail) => typeof detail === 'string' && detail.includes(STAGED_LINE.trim()));
    const isDependant = typeof message === 'string' && message.includes(DEPENDANT_LINE);
    if (!isStaged && !isDependant) super.error(message, ...details);
  }
}
