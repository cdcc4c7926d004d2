import { STATE } from '../../state/jobs/job-state.js';
import { decodeDecide } from '../../state/records/decide-record.js';
import { ACK_HEAD_BYTES, type AckItem, decodeAckItem } from '../../state/records/lease-records.js';
import {
  type DecodedMove,
  lastActionAtMs,
  type MovedHistoryFacts,
  moveHistory,
} from '../../state/records/move-record.js';
import { BodyReader, type RecordBody } from '../../state/records/record-body.js';
import { RECORD } from '../../state/records/record-kinds.js';
import { decodeDead } from '../../state/records/settle-records.js';

/**
 * Reads the newest history entry of a MOVE, which is the ACK of a completed job, or the DEAD or DECIDE of a dead one.
 * @throws RecordError
 */
export function movedFacts(record: RecordBody, move: DecodedMove): MovedHistoryFacts {
  if (move.state !== STATE.completed && move.state !== STATE.dead) return { actedAtMs: lastActionAtMs(record, move) };
  const [last] = moveHistory(record, move);
  if (last?.kind === RECORD.dead) return { error: decodeDead(last, true).error };
  if (last?.kind === RECORD.decide) {
    const decided = decodeDecide(last);
    return decided.outcome === 'dead' ? { error: decided.error } : {};
  }
  if (last?.kind !== RECORD.ack) return {};
  const reader = new BodyReader(last);
  reader.skip(ACK_HEAD_BYTES);
  const item: AckItem = { id: 0, token: 0, previous: 0, result: undefined, resultBytes: 0 };
  decodeAckItem(reader, item, false);
  return { resultBytes: item.resultBytes };
}
