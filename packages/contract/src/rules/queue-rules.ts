/** Has an entry for each queue whose codec and defaults a process has published. */
export const QUEUE_RULES_NAMESPACE = 'holdfast.queue-rules';

/** Applications publish what their dashboards hide here, by mount path. */
export const REDACTION_NAMESPACE = 'holdfast.redaction';
