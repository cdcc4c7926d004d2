/** This namespace, and those that begin with it, hold the history. No job depends on their entries. */
export const HISTORY_NAMESPACE = 'holdfast.history';
/** The prefix of the entries with what workers have lately done in each queue. */
export const RECENT_WORK_PREFIX = 'recent/';
