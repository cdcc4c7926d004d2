/** This namespace, and those that begin with it, hold the history. No job depends on their entries. */
export const HISTORY_NAMESPACE = 'holdfast.history';
