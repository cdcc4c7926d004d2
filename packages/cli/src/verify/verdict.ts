import type { VerifyReport } from '@holdfast/core/internal/log-tools';
import { EXIT, type ExitCode } from '../exit-code.js';

export const VERDICT_CODES: Readonly<Record<VerifyReport['verdict']['kind'], ExitCode>> = {
  clean: EXIT.ok,
  unclosed: EXIT.ok,
  torn: EXIT.ok,
  damaged: EXIT.damaged,
  unknownFormat: EXIT.unknownFormat,
};
