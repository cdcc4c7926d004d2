import { RECORD_HEADER_BYTES, SKIPPABLE } from '../../log/log-record.js';
import { NO_GROUP } from '../../state/groups/group-table.js';
import { NONE } from '../../state/jobs/job-columns.js';
import { STATE } from '../../state/jobs/job-state.js';
import type { JobTable } from '../../state/jobs/job-table.js';
import { encodePosition, POSITION_BODY_BYTES } from '../../state/records/position-record.js';
import { RECORD } from '../../state/records/record-kinds.js';
import type { Commits } from '../commit/commits.js';

export const POSITION_RECORD_BYTES = RECORD_HEADER_BYTES + POSITION_BODY_BYTES;

/** Whether the job has a group, and is unfinished or dead. */
export function isMovable({ groups, columns }: JobTable, slot: number): boolean {
  if (slot === NONE || groups.of(slot) === NO_GROUP) return false;
  return columns.state[slot] !== STATE.completed && columns.state[slot] !== STATE.cancelled;
}

/** Moves a job to the back of its group, if it is movable. The record must fit into the current frame. */
export function moveToBack(table: JobTable, commits: Pick<Commits, 'reserve'>, slot: number): void {
  if (isMovable(table, slot)) moveTo(table, commits, slot, table.nextId++);
}

/** Gives a job of a group a position that has been drawn. The record must fit into the current frame. */
export function moveTo(table: JobTable, commits: Pick<Commits, 'reserve'>, slot: number, groupPosition: number): void {
  const fields = { id: table.columns.id[slot]!, groupPosition };
  encodePosition(commits.reserve(RECORD.position, POSITION_BODY_BYTES, SKIPPABLE), fields);
  table.position(slot, groupPosition);
}
