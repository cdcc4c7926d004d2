import { type SeededRandom } from '../seeded-random.js';

/** How the receiver responds to one request. */
export type Answer = 'ok' | 'error' | 'hang' | 'gone';

export const ANSWERS: readonly Answer[] = ['ok', 'error', 'hang', 'gone'];

/** `mended` always succeeds and `moody` fails at random. Any other mode always fails in the named way. */
export type Mood = 'mended' | 'moody' | Exclude<Answer, 'ok'>;

/** Failure rates in the `moody` mode. */
const ERRORS_PERCENT = 25;
const HANGS_PERCENT = 8;
const GONE_PERCENT = 4;

export function nextAnswer(mood: Mood, random: SeededRandom): Answer {
  if (mood === 'mended') return 'ok';
  if (mood !== 'moody') return mood;
  const percent = random.fraction() * 100;
  if (percent < ERRORS_PERCENT) return 'error';
  if (percent < ERRORS_PERCENT + HANGS_PERCENT) return 'hang';
  if (percent < ERRORS_PERCENT + HANGS_PERCENT + GONE_PERCENT) return 'gone';
  return 'ok';
}
