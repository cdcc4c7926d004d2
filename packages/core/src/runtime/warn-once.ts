import { backgroundTasksOf } from '@holdfast/contract/internal';
import { logLine } from './log-text.js';

/** One mistake in code can affect any number of schedules or job names. */
const MESSAGES_PER_TOPIC_MAX = 20;
const logged = new WeakMap<object, Map<string, Set<string>>>();

/**
 * Writes a warning to the store's logger, unless it was written before or its topic has had too many.
 * @param key Identifies the mistake, if the message also names an example of it.
 */
export function warnOnce(store: object, topic: string, message: string, key = message): void {
  const tasks = backgroundTasksOf(store);
  const topics = logged.get(tasks) ?? new Map<string, Set<string>>();
  const messages = topics.get(topic) ?? new Set<string>();
  if (messages.has(key) || messages.size === MESSAGES_PER_TOPIC_MAX) return;
  logged.set(tasks, topics.set(topic, messages.add(key)));
  const line = logLine(message) + (messages.size === MESSAGES_PER_TOPIC_MAX ? ' Similar warnings are suppressed.' : '');
  if (tasks.logger.warn === undefined) process.emitWarning(line, { type: 'HoldfastWarning', code: 'LIKELY_MISTAKE' });
  else tasks.logger.warn(line);
}
