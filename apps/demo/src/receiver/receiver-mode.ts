import { type SeededRandom } from '@holdfast/testing';

/** How the receiver responds to one request. */
export type ResponseKind = 'ok' | 'error' | 'hang' | 'gone' | 'busy';

export const RESPONSE_KINDS: readonly ResponseKind[] = ['ok', 'error', 'hang', 'gone', 'busy'];

/** `healthy` always succeeds and `flaky` fails at random. Any other mode always fails in the named way. */
export type ReceiverMode = 'healthy' | 'flaky' | Exclude<ResponseKind, 'ok'>;

/** Failure rates in the `flaky` mode. */
const ERRORS_PERCENT = 25;
const HANGS_PERCENT = 8;
const GONE_PERCENT = 4;
const BUSY_PERCENT = 5;

export function nextResponse(mode: ReceiverMode, random: SeededRandom): ResponseKind {
  if (mode === 'healthy') return 'ok';
  if (mode !== 'flaky') return mode;
  const percent = random.fraction() * 100;
  if (percent < ERRORS_PERCENT) return 'error';
  if (percent < ERRORS_PERCENT + HANGS_PERCENT) return 'hang';
  if (percent < ERRORS_PERCENT + HANGS_PERCENT + GONE_PERCENT) return 'gone';
  return percent < 100 - BUSY_PERCENT ? 'ok' : 'busy';
}
