/**
 * Expressions that select an index. If two indexes start with the same column, stale statistics can make the planner
 * sort a whole backlog from the wrong one, so these indexes each start with their own form of the column. The text must
 * match the migrations.
 */

/** The queue id in `ready_lane` and `ready_ungrouped`. */
export const QUEUE_BY_LANE = 'queue_id + 0';

/** The queue id in `ready_position`, `scheduled_position` and `dead_position`. */
export const QUEUE_BY_POSITION = 'queue_id * 1';

/** The predicate of `dead_position`. */
export const DEAD_BY_POSITION = "(state = 'dead') is true";

/** The namespace in `entry_due`. */
export const NAMESPACE_BY_DUE_TIME = "namespace || ''";

/** The queue id in `scheduled_queue`. On other tables, it leaves only the index of job numbers. */
export const QUEUE_BY_NUMBER = 'queue_id / 1';
