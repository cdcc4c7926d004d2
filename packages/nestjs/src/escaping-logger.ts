import { logLine, logStack } from '@holdfast/core/internal';
import { Logger } from '@nestjs/common';

/** Holdfast logs only through this class, because names and errors can contain any character. */
export class EscapingLogger extends Logger {
  constructor(context: string) {
    super(logLine(context));
  }

  override debug(line: string): void {
    super.debug(logLine(line));
  }

  override log(line: string): void {
    super.log(logLine(line));
  }

  override warn(line: string): void {
    super.warn(logLine(line));
  }

  override error(line: string, ...stack: (string | undefined)[]): void {
    super.error(logLine(line), ...stack.map((text) => text && logStack(text)));
  }
}

export function queueLogger(queue: string): EscapingLogger {
  return new EscapingLogger(`Holdfast ${queue}`);
}
