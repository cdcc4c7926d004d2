/** For the expression in the key, see `sql/index-keys.ts`. */
export const SCHEDULED_INDEXES = { scheduled_queue: 'hf.scheduled ((queue_id / 1), number)' };

/** Finds the delayed jobs of one queue among those of all. An interrupted concurrent build leaves an invalid index. */
export const SCHEDULED_QUEUE = `
drop index if exists hf.scheduled_queue;
create index scheduled_queue on ${SCHEDULED_INDEXES.scheduled_queue};`;
